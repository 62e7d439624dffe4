import {
  agentWorkloadArtifactReadPermission,
  type AttemptView,
  type RunControls,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RunParameter } from '../../domain/run/runParameters';
import { listShownParameters } from '../../domain/workload/attemptValues';
import { showValue } from '../artifacts/showGateValues';
import { isExternalRun } from '../../domain/workload/externalRun';
import type { AttemptBrief } from '../../storage/history/attemptBrief';
import type { AttemptRecord } from '../../storage/history/History';
import type { ViewServices } from './services';
import { createRunMask } from '../masking/createRunMask';
import {
  getAttemptMask,
  isConnectedAttempt,
  isOutsideEnvironment,
} from '../read/getAttemptMask';
import { getDisclosure, type ContentAccess } from '../masking/disclosure';
import { maskSpec } from '../masking/maskParameters';
import { createTextMask, type TextMask } from '../masking/maskValues';
import type { AttemptSnapshot } from '../read/AttemptReader';
import type { CallContext, CallerWith } from '../callers/CallerResolver';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { findSendBackProblem, repeatLastValues } from '../read/nextValues';
import { showRunCopy } from './showRunCopy';
import { getArchivedKind } from '../../domain/run/runKind';

/** The longest value that a user can set. */
const MAX_VALUE_LENGTH = 32_768;

/** The values of an attempt. The rest of its page works even if the secrets to mask can't be read. */
export async function showParameters(
  context: CallContext<ViewServices>,
  attempt: AttemptSnapshot,
): Promise<
  Pick<AttemptView, 'parameters' | 'parametersProblem' | 'copy' | 'copyProblem'>
> {
  const values = attempt.values();
  const shown = listShownParameters(
    values,
    attempt.kind?.usesConnection === true,
  );
  const showCopy = (mask?: TextMask) =>
    attempt.external || isConnectedAttempt(context, attempt)
      ? showRunCopy(context.clusters, attempt, mask)
      : {};
  // The steps of a connected run have values even if the run has none.
  if (shown.length === 0 && !attempt.kind?.usesConnection) return showCopy();
  const access = await getValueAccess(context, attempt).catch(() => undefined);
  if (shown.length === 0 && !access?.refusal) return showCopy();
  if (!access || access.refusal)
    return { ...showCopy(), parametersProblem: describeHiddenValues(access) };
  return {
    ...showCopy(access.mask),
    parameters: maskRunParameters(shown, access.mask),
    ...(!values.parameters && {
      parametersProblem:
        attempt.files || attempt.view.detailsLost
          ? "The defaults that this attempt ran with weren't recorded."
          : 'Defaults are added when an attempt starts.',
    }),
  };
}

/** What an attempt produced. It is protected like its parameters. */
export async function showOutputs(
  context: CallContext<ViewServices>,
  attempt: AttemptSnapshot,
): Promise<Pick<AttemptView, 'outputs' | 'outputsProblem'>> {
  const { outputs } = attempt;
  if (!outputs) return {};
  const access = await getValueAccess(context, attempt).catch(() => undefined);
  if (!access || access.refusal)
    return { outputsProblem: describeHiddenValues(access) };
  const parameters = outputs.parameters.map(item => ({
    name: item.name,
    value: showValue(item, access.mask),
  }));
  return { outputs: { parameters, artifacts: outputs.artifacts } };
}

export function maskRunParameters(
  parameters: readonly RunParameter[],
  mask: TextMask,
): RunParameter[] {
  return parameters.map(parameter => ({
    name: parameter.name,
    ...(parameter.source
      ? { source: mask(parameter.source) }
      : { value: maskParameter(parameter, mask) }),
  }));
}

function describeHiddenValues(access?: { refusal?: string }): string {
  return (
    access?.refusal ??
    "The values can't be shown right now. Try again in a moment."
  );
}

/** Where the pipeline differs from the last attempt. Callers who can't see values still get the names. */
export async function showParameterChanges(
  context: CallContext<Pick<ViewServices, 'getSecrets'>>,
  live: LiveWorkload,
  records: readonly AttemptBrief[],
  maySeeValues: boolean,
): Promise<Pick<RunControls, 'parameterChanges' | 'sendBackProblem'>> {
  if (isExternalRun(live)) return {};
  const { changes } = repeatLastValues(live, records);
  const sendBackProblem =
    live.openGates.length > 0 ? findSendBackProblem(live, records) : undefined;
  if (changes.length === 0) return { sendBackProblem };
  const values = changes.flatMap(({ name, lastValue, default: value }) => [
    { name, value: lastValue },
    { name, value },
  ]);
  const createMask = (secrets: string[]): TextMask =>
    isConnectedRun(live, records)
      ? createRunMask(secrets, values)
      : createTextMask(secrets);
  const mask = maySeeValues
    ? await context.getSecrets(live.resource).then(createMask, () => undefined)
    : undefined;
  const show = (name: string, value: string | undefined) =>
    mask && maskParameter({ name, value }, mask);
  return {
    sendBackProblem,
    parameterChanges: changes.map(change => ({
      ...change,
      lastValue: show(change.name, change.lastValue),
      default: show(change.name, change.default),
    })),
  };
}

/** Hides the values in a connected workload's spec. Only callers who may run it again get its secrets. */
export function withMaskedSpec(
  { clusters }: Pick<ViewServices, 'clusters'>,
  detail: WorkloadDetail,
  {
    snapshot,
    records = [],
    caller,
  }: {
    snapshot: WorkloadSnapshot;
    records?: readonly AttemptRecord[];
    caller: ContentAccess & Partial<CallerWith<'runAgain'>>;
  },
): WorkloadDetail {
  const { kind, resource, status } = snapshot;
  const isConnected =
    isConnectedRun(snapshot, records) ||
    (!status.argoWorkflow &&
      isOutsideEnvironment(clusters.get(resource.cluster), resource.namespace));
  if (!isConnected) return detail;
  const disclosure = getDisclosure(caller, resource, isConnected);
  const mayRunAgain = Boolean(
    kind.isLaunched && caller.runAgain?.includes(resource),
  );
  const { spec, controls } = detail;
  return {
    ...detail,
    spec: maskSpec(spec, disclosure, mayRunAgain),
    ...(controls && {
      controls: {
        ...controls,
        specChanges: maskSpec(controls.specChanges, disclosure, mayRunAgain),
      },
    }),
  };
}

/** Once Argo has deleted the Workflow, only the archive knows. */
function isConnectedRun(
  { kind }: WorkloadSnapshot,
  records: readonly AttemptBrief[],
): boolean {
  return [kind, ...records.map(getArchivedKind)].some(
    each => each.usesConnection,
  );
}

async function getValueAccess(
  context: CallContext<ViewServices>,
  attempt: AttemptSnapshot,
): Promise<{ refusal?: string; mask: TextMask }> {
  const { permitted } = await context.permissions.authorize(
    context.credentials,
    { permitted: agentWorkloadArtifactReadPermission },
  );
  return {
    refusal: permitted.findRefusal(attempt.resource, 'read these values'),
    mask: await getAttemptMask(context, attempt),
  };
}

function maskParameter(
  { name, value }: RunParameter,
  mask: TextMask,
): string | undefined {
  const cut = value !== undefined &&
    value.length > MAX_VALUE_LENGTH && {
      value: value.slice(0, MAX_VALUE_LENGTH),
      fullLength: value.length,
    };
  return showValue({ name, value, ...cut }, mask);
}
