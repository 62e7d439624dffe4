import { ConflictError, InputError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import type { JsonObject, JsonValue } from '@backstage/types';
import {
  type EnvironmentRef,
  type EnvironmentValues,
  NO_PIPELINE,
  type TemplateForm,
  type ValueQuestion,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getInitiatorOptions, type BackendOptions } from '../support';
import { hasErrorName } from '../support/hasErrorName';
import { withoutEmpty } from './chooseServices';

/** Lists of which the form shows only the first entry. */
const PARTLY_SHOWN_LISTS = ['approvers', 'litellmModels'];

/** Groups of values of which the form shows only some. */
const PARTLY_SHOWN_GROUPS = ['secrets', 'quota'];

/** Changing one of these would orphan artifacts or checkpoints, or take the environment from its team. */
const OWNER_AND_STORAGE_KEYS = [
  'owner',
  'bucket',
  's3Endpoint',
  'postgresDsn',
] as const;

/** Reads an existing environment as form values. Returns undefined if it doesn't exist. */
export async function readExistingEnvironment(
  backend: BackendOptions,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal'>,
  ref: EnvironmentRef & { platformValues?: string[] },
): Promise<TemplateForm | undefined> {
  const environment = await backend.api
    .getEnvironment(ref, await getInitiatorOptions(backend, ctx))
    .catch(error => {
      if (hasErrorName(error, 'NotFoundError')) return undefined;
      throw error;
    });
  if (!environment) return undefined;
  const { form, checks } = environment;
  if (form) return form;
  const reasons = checks.flatMap(({ unchecked, reason = '' }) =>
    unchecked ? [reason] : [],
  );
  throw new InputError(
    `The environment ${
      ref.namespace
    } exists, but Backstage can't read it for you: ${
      reasons.join('. ') || 'you may not change it'
    }`,
  );
}

/** API clients see no preview of their changes, so they may not change an environment's owner or storage. */
export function assertSameOwnerAndStorage(
  values: EnvironmentValues,
  existing: TemplateForm,
  ErrorClass: typeof InputError | typeof ConflictError = InputError,
): void {
  const before = { ...existing.answers, ...existing.values };
  const moved = OWNER_AND_STORAGE_KEYS.filter(
    name => (before[name] ?? '') !== values[name],
  );
  if (moved.length > 0)
    throw new ErrorClass(
      `The environment ${values.namespace} exists. This would change ${moved
        .map(name => `${name} from ${before[name]} to ${values[name]}`)
        .join(
          ' and ',
        )}. Nothing was changed. To do this, select "Change" on its page in the catalog`,
    );
}

/** Says that a value stays, although it may be an old one of the platform. */
export function describeUndecided({ name, value }: ValueQuestion): string {
  return `${name} keeps the value ${value}, which may be an old one of the platform. To say whether it is the team's own, select "Change" next to the environment under Pipelines`;
}

/** Pipelines of one kind of environment must never get the Secrets of the other. */
export function assertSamePipeline(
  { namespace, pipeline = 'visual-analysis-template' }: JsonObject,
  { answers }: TemplateForm,
): void {
  if (answers.pipeline === undefined || answers.pipeline === pipeline) return;
  const describe = (name: unknown) =>
    name === NO_PIPELINE ? 'without a pipeline' : `for the pipeline ${name}`;
  throw new InputError(
    `The environment ${namespace} was set up ${describe(
      answers.pipeline,
    )}, and that can't be changed. Set up another environment ${describe(
      pipeline,
    )}`,
  );
}

/** The entries of a list that may be missing. */
const toArray = (value: JsonValue | undefined): JsonValue[] =>
  Array.isArray(value) ? value : [];

/** Adds the existing settings that the form doesn't show. */
export function withExistingValues(
  answers: JsonObject,
  { values = {} }: Pick<TemplateForm, 'values'>,
): JsonObject {
  const kept = values as JsonObject;
  const merged: JsonObject = { ...kept, ...answers };
  for (const name of PARTLY_SHOWN_LISTS)
    merged[name] = [
      ...new Set([...toArray(answers[name]), ...toArray(kept[name]).slice(1)]),
    ];
  for (const name of PARTLY_SHOWN_GROUPS)
    merged[name] = {
      ...(kept[name] as JsonObject | undefined),
      ...withoutEmpty((answers[name] ?? {}) as JsonObject),
    };
  merged.external = Boolean(answers.external || kept.external);
  return merged;
}
