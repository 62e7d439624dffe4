import { ConflictError, InputError } from '@backstage/errors';
import type {
  RunAgainRequest,
  RunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../domain/digest';
import { getNextAttemptSpec } from '../../domain/workload/runAgain';
import { getTargetParameter, getTargetRef } from '../../domain/pipeline/target';
import { computeSpecDigest, applyRunChanges } from '../../domain/workload/spec';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import { findWorkloadTemplate } from '../../kube/templates';
import { assertNotReplaced } from '../read/withReplacement';
import { isOutsideEnvironment } from '../read/getAttemptMask';
import { keepHiddenValues } from '../masking/maskParameters';
import { assertNoProblems, validateRunStart } from '../launch/validateRunStart';
import { describeMissingPipeline } from '../read/describeMissingPipeline';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { describeParameterChange, computeNextValues } from '../read/nextValues';
import { assertAdmitted } from '../../admission/admission';
import { toStopTarget } from '../../domain/workload/storedStops';
import type { CallContext } from '../callers/CallerResolver';
import type { ControlServices } from './services';
import { getOriginalAttempt } from '../../domain/run/attempts';

/** Checks the spec of the next attempt, and seals the request for it. */
export async function buildRunRequest(
  context: CallContext<ControlServices>,
  live: LiveWorkload,
  request: RunAgainRequest,
  { by, attempt }: { by: string; attempt: number },
): Promise<{ next: RunRequest; notes: string[] }> {
  const { store, stored, requests, seals, target } = live;
  const { namespace, name } = stored.metadata;
  requireNamespace(store, namespace, 'launch');
  await assertNotReplaced(context, stored);
  const missing = describeMissingPipeline({ store, stored });
  if (missing) throw new InputError(missing);
  const nextSpec = getNextAttemptSpec(stored, requests);
  if (computeSpecDigest(nextSpec) !== request.specDigest)
    throw new ConflictError(
      "The run's settings have changed since you loaded it. Reload the page and review what would run",
    );
  const template = findWorkloadTemplate(store, stored);
  const requested = isOutsideEnvironment(store, namespace)
    ? keepHidden(request.changes, nextSpec)
    : keepTarget(request.changes, nextSpec, getTargetParameter(template));
  const spec = applyRunChanges(nextSpec, requested);
  const records = await context.history.listAttemptBriefs(seals.scope);
  const repeated = computeNextValues(live, records, spec);
  const workload = { metadata: { namespace, name }, spec: repeated.spec };
  await assertAdmitted(context.admit, {
    operation: 'runAgain',
    target: toStopTarget(store.name, workload),
  });
  const previousTarget = target?.();
  if (
    previousTarget &&
    getTargetRef(template, workload.spec) !== previousTarget
  )
    throw new InputError(
      `This run works on ${previousTarget}, so it can't be repeated for another component. Launch a new run`,
    );
  const run = {
    store,
    by,
    workload,
    template,
    lineage: repeated.lineage,
    credentials: context.credentials,
  };
  const { problems, approverWarnings } = await validateRunStart(run, context);
  assertNoProblems(
    [...problems, ...repeated.problems],
    "The run can't be repeated",
  );
  const last = requests.find(
    item => item.attempt === getOriginalAttempt(stored.status),
  );
  const changes = { ...last?.changes, ...requested };
  const at = context.clock.now().toISOString();
  const next = seals.sealRunRequest({
    id: computeDigest({ attempt, by, at }).slice(-32),
    attempt,
    ...(Object.keys(changes).length > 0 && { changes }),
    specDigest: computeSpecDigest(spec),
    by,
    at,
  });
  return {
    next,
    notes: [
      ...repeated.changes.map(describeParameterChange),
      ...approverWarnings,
    ],
  };
}

function keepHidden(
  changes: RunAgainRequest['changes'],
  { orchestration }: Pick<LiveWorkload['spec'], 'orchestration'>,
): RunAgainRequest['changes'] {
  if (!changes?.parameters) return changes;
  const parameters = keepHiddenValues(
    changes.parameters,
    orchestration.parameters,
  );
  return { ...changes, parameters };
}

/** New parameters replace the old ones, but the target can't change, so it needn't be repeated. */
function keepTarget(
  changes: RunAgainRequest['changes'],
  { orchestration }: Pick<LiveWorkload['spec'], 'orchestration'>,
  name: string = '',
): RunAgainRequest['changes'] {
  const target = orchestration.parameters?.[name];
  return changes?.parameters && target
    ? { ...changes, parameters: { [name]: target, ...changes.parameters } }
    : changes;
}
