import { readPipelineApproval } from '../domain/pipeline/floor';
import {
  computeEffectiveTerms,
  type TermsOptions,
} from '../domain/workload/gates/terms';
import { preflight } from '../domain/workload/launch/preflight';
import type { ObservedWorkload } from '../domain/workload/observed';
import { getErrorMessage } from '../domain/text';
import { repeatValues } from '../domain/workload/launch/repeatValues';
import { deriveLineage } from '../domain/workload/lineage';
import { readAttemptHistory } from '../storage/history/readAttemptHistory';
import { findEarlierValues } from './findEarlierValues';
import { checkStoppedBeforeStart } from '../domain/workload/stop';
import { describeUnreadableTemplates } from '../kube/templates';
import type { ReconcilerPorts } from './ports';
import { CATALOG_UNAVAILABLE, resolveTarget } from './resolveTarget';

const START_RETRY_MS = 30_000;

export function toTermsOptions({
  spec,
  template,
  settings,
  requester,
  lineage,
  kind,
  connection,
}: Pick<
  ObservedWorkload,
  | 'spec'
  | 'template'
  | 'settings'
  | 'requester'
  | 'lineage'
  | 'kind'
  | 'connection'
>): TermsOptions {
  return {
    spec,
    pipelineFloor: readPipelineApproval(template).floor,
    settings,
    connection: kind.usesConnection ? connection : undefined,
    requester: requester.kind === 'known' ? requester.by : undefined,
    hasUnknownAuthor: lineage?.hasUnknownAuthor,
  };
}

/** Finds what keeps a new attempt from starting, and resolves its target if nothing else does. */
export async function checkStart(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
): Promise<Partial<ObservedWorkload>> {
  const { stop, attempt, template, environment, now, seals } = observed;
  const history = readAttemptHistory(
    { store: ports.store, stored: observed.workload, seals },
    attempt > 1 ? await ports.history.listAttemptBriefs(seals.scope) : [],
  );
  const last = await findEarlierValues(ports, observed, history);
  const repeated = repeatValues(last, observed);
  const { spec } = repeated;
  const workload = { ...observed.workload, spec };
  const readProblem = describeUnreadableTemplates(
    ports.store,
    workload.metadata.namespace,
    spec.orchestration.workflowTemplateRef,
  );
  // The backend checked the owner when it sealed the request. The Namespace may have got another one since.
  const keepsOwner =
    observed.requester.kind === 'known' &&
    observed.connection?.pattern !== undefined;
  const problems = [
    ...checkStoppedBeforeStart(stop, attempt, observed.stops),
    ...preflight({ ...observed, workload, readProblem }).filter(
      ({ code }) => code !== 'OwnerNotAllowed' || !keepsOwner,
    ),
    ...repeated.problems,
  ];
  const recheckStartAt = new Date(now.getTime() + START_RETRY_MS);
  // A cache that recovers reports no change if its templates are the same.
  if (readProblem) return { problems, recheckStartAt };
  if (problems.length > 0 || workload.metadata.deletionTimestamp)
    return { problems };
  const lineage =
    attempt > 1
      ? deriveLineage({ ...repeated, attempt }, history)
      : history.scheduled;
  const start = {
    lineage,
    repeatedValues: repeated.values,
    ...computeEffectiveTerms(toTermsOptions({ ...observed, lineage })),
  };
  const { kind, requester } = observed;
  if (kind.usesConnection && requester.kind === 'known')
    return ports.lookUpCreator(requester.by).then(
      creator => ({ ...start, creator }),
      error => ({
        problems: [
          {
            code: CATALOG_UNAVAILABLE,
            field: 'metadata.annotations',
            message: getErrorMessage(error),
          },
        ],
        recheckStartAt,
      }),
    );
  const resolved = await resolveTarget(ports.targets, {
    ...toTermsOptions({ ...observed, spec, lineage }),
    template,
    environment,
  });
  return resolved?.problems.length
    ? { ...resolved, recheckStartAt }
    : { ...start, ...resolved };
}
