import pLimit from 'p-limit';
import type {
  EnvironmentRef,
  EnvironmentView,
  Gap,
  TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asError } from '../../shared/format/errors';
import { CONCURRENCY } from './concurrency';
import type { UpdateClients } from './useUpdateClients';

/** An outdated environment, or an outdated pipeline in it. */
export interface Target extends EnvironmentRef {
  key: string;
  /** The environment's title. */
  title: string;
  pipeline?: string;
  /** Undefined if it can't be read, for the reason in `problem`. */
  form?: TemplateForm;
  problem?: string;
  /** Why the scaffolder didn't return the form's template. */
  templateProblem?: string;
}

export interface LoadedTargets {
  /** Each environment comes before its pipelines. */
  targets: Target[];
  /** Templates whose tasks can't run unattended. */
  oldTemplates: string[];
  /** Environments with a Secret that needs the platform's new key from somebody else. */
  untested: EnvironmentView[];
  gaps: Gap[];
}

/** What is outdated, and of how many of its environments the forms have been read. */
export interface Progress {
  targets: Target[];
  done: number;
  total: number;
}

export const toEnvironmentKey = ({
  cluster,
  namespace,
}: EnvironmentRef): string => `${cluster}/${namespace}`;

function listTargets(environment: EnvironmentView): Target[] {
  const {
    cluster,
    namespace,
    title,
    outdated,
    outdatedPipelines = [],
  } = environment;
  const key = toEnvironmentKey(environment);
  return [
    ...(outdated ? [{ key, cluster, namespace, title }] : []),
    ...outdatedPipelines.map(({ name }) => ({
      key: `${key}/${name}`,
      cluster,
      namespace,
      title,
      pipeline: name,
    })),
  ];
}

/** Reads a target's form. `platformValues` has the questions that were answered with "the platform's". */
export async function readForm(
  { api }: UpdateClients,
  { cluster, namespace, pipeline }: Target,
  platformValues?: string[],
): Promise<TemplateForm> {
  if (pipeline)
    return api.getPipelineForm({ cluster, namespace, name: pipeline });
  const { form, checks } = await api.getEnvironment({
    cluster,
    namespace,
    platformValues,
  });
  if (form) return form;
  throw new Error(checks.find(({ unchecked }) => unchecked)?.reason);
}

/** Reads the forms of all that is outdated in the environments that the user may change. */
export async function loadTargets(
  clients: UpdateClients,
  {
    signal,
    onProgress,
  }: {
    signal?: AbortSignal;
    onProgress?(progress: Progress): void;
  } = {},
): Promise<LoadedTargets> {
  const { items, incomplete } = await clients.api.listEnvironments({ signal });
  const groups = items
    .filter(({ mayChange }) => mayChange)
    .map(listTargets)
    .filter(({ length }) => length > 0);
  const targets = groups.flat();
  let done = 0;
  const report = () => onProgress?.({ targets, done, total: groups.length });
  if (groups.length > 0) report();
  await pLimit(CONCURRENCY).map(groups, async group => {
    for (const target of group) {
      signal?.throwIfAborted();
      try {
        target.form = await readForm(clients, target);
      } catch (error) {
        target.problem = asError(error).message;
      }
    }
    done += 1;
    report();
  });
  const oldTemplates: string[] = [];
  for (const template of new Set(
    targets.flatMap(({ form }) => form?.template ?? []),
  )) {
    const schema = await clients.scaffolder
      .getTemplateParameterSchema(template)
      .catch(error => {
        // One template that is gone must not hold up the others' environments.
        for (const target of targets)
          if (target.form?.template === template && !target.form.needsReview)
            target.templateProblem = asError(error).message;
        return undefined;
      });
    if (
      schema?.steps.every(
        step =>
          !Object.keys(step.schema.properties ?? {}).includes('unattended'),
      )
    )
      oldTemplates.push(template);
  }
  const untested = items.filter(
    ({ mayChange, untestedSecrets }) => mayChange && untestedSecrets,
  );
  return { targets, oldTemplates, untested, gaps: incomplete };
}
