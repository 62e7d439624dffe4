import type {
  GateDossier,
  PortalResult,
  ProposedAction,
  StepResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mustStayVisible } from '../proposal/proposal';

/** States that need attention come first. */
const ORDER = [
  'notApproved',
  'repeated',
  'failed',
  'perhapsDone',
  'waiting',
  'awaitsGates',
  'running',
  'queued',
  'notReported',
  'done',
  'recorded',
  'handedOver',
  'notDone',
  'leftOut',
] as const;

/** What became of an action after a gate. */
export interface Outcome {
  id: string;
  title: string;
  state: (typeof ORDER)[number];
  message?: string;
  /** A link to what the step created. */
  url?: string;
  /** Set only for actions that the backend runs. */
  result?: PortalResult;
  /** The action as the agent proposed it, and as it was approved. */
  proposed?: ProposedAction;
  runs?: ProposedAction;
  /** The other gates that must approve it before it runs. */
  otherGates?: readonly string[];
  staysVisible?: boolean;
  /** Why it did not run. */
  because?:
    | { kind: 'excluded'; person: string }
    | { kind: 'denied' }
    | { kind: 'earlier'; attempt: string };
}

type ApprovedGate = Pick<GateDossier, 'actions'> & {
  gate: Pick<GateDossier['gate'], 'name' | 'decisions'>;
};

/** Compares what steps report with what is approved. `gates` is null if there was nothing to approve. */
export function getActionOutcomes(
  gates: readonly ApprovedGate[] | null,
  results: readonly StepResult[],
  { isRequest = false, isEnded = false } = {},
): Outcome[] {
  const approved = collectApprovedActions(gates ?? []);
  const reports = results.flatMap(({ done }) => done);
  const last = new Map(reports.map(report => [report.id, report]));
  const reported = [...last.values()].map(
    ({ id, ok, recorded, message, url }): Outcome => {
      const report = {
        message,
        ...(/^https?:\/\//i.test(url ?? '') && { url }),
      };
      const action = gates ? approved.get(id) : { id, title: id };
      if (!action) return { id, title: id, state: 'notApproved', ...report };
      const times = reports.filter(other => other.id === id && other.ok).length;
      if (times > 1) return { ...action, state: 'repeated', ...report };
      const success = recorded ? 'recorded' : 'done';
      return { ...action, state: ok ? success : 'failed', ...report };
    },
  );
  const getUnreportedState = ({ runs, otherGates }: ApprovedAction) => {
    if (otherGates?.length && !isEnded) return 'awaitsGates';
    // The client that asked does its own actions, and reports nothing.
    return isRequest && !runs?.use ? 'handedOver' : 'notReported';
  };
  const unreported = [...approved.values()]
    .filter(({ id }) => !last.has(id))
    .map((action): Outcome => ({
      ...action,
      state: action.result?.state ?? getUnreportedState(action),
      ...(action.result?.message && { message: action.result.message }),
    }));
  // A later gate can approve what an earlier one left out.
  const leftOut = new Map(
    gates
      ?.flatMap(listSkippedActions)
      .filter(({ id }) => !approved.has(id) && !last.has(id))
      .map(each => [each.id, each]),
  );
  return [...reported, ...unreported, ...leftOut.values()].sort(
    (a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state),
  );
}

type ApprovedAction = Omit<Outcome, 'state'>;

function collectApprovedActions(
  gates: readonly ApprovedGate[],
): Map<string, ApprovedAction> {
  const names = new Set(gates.map(({ gate }) => gate.name));
  const approved = new Map<string, ApprovedAction>();
  for (const action of gates.flatMap(({ actions }) => actions)) {
    const { proposed, runs, portal } = action;
    // Of several gates that show an action, only one may have its result.
    if (!runs || (approved.get(runs.id)?.result && !portal?.result)) continue;
    approved.set(runs.id, {
      id: runs.id,
      title: runs.title,
      proposed,
      runs,
      result: portal?.result,
      otherGates: portal?.otherGates?.filter(name => !names.has(name)),
      staysVisible: mustStayVisible({ ...proposed, portal }),
    });
  }
  return approved;
}

function listSkippedActions({ gate, actions }: ApprovedGate): Outcome[] {
  // Approvers inherit the previous selection, so credit an exclusion to the
  // first of the consecutive approvers who had it.
  let excluders = new Map<string, string>();
  for (const { decision, by, selection } of gate.decisions) {
    if (decision !== 'approve') continue;
    const before = excluders;
    excluders = new Map(
      selection?.excluded?.map(id => [id, before.get(id) ?? by]),
    );
  }
  return actions
    .filter(({ runs }) => !runs)
    .map(({ proposed: { id, title }, verdict, before }): Outcome => {
      const action = { id, title, state: 'leftOut' } as const;
      const person = excluders.get(id);
      if (verdict === 'deny') return { ...action, because: { kind: 'denied' } };
      if (person) return { ...action, because: { kind: 'excluded', person } };
      return before
        ? {
            ...action,
            because: { kind: 'earlier', attempt: String(before.attempt) },
          }
        : action;
    });
}

/** The gates with waiting actions. A shared action waits at each gate that shows it, but only the last one can continue it. */
export function listGatesToContinue(
  gates: readonly GateDossier[],
): GateDossier[] {
  const ordered = [...gates].sort(
    (a, b) =>
      Number(a.mayContinue ?? false) - Number(b.mayContinue ?? false) ||
      (a.gate.resolvedAt ?? '').localeCompare(b.gate.resolvedAt ?? ''),
  );
  const gateOfAction = new Map(
    ordered.flatMap(dossier =>
      dossier.actions
        .filter(({ portal }) => portal?.result?.state === 'waiting')
        .map(({ proposed }) => [proposed.id, dossier] as const),
    ),
  );
  const last = new Set(gateOfAction.values());
  return gates.filter(dossier => dossier.mayContinue || last.has(dossier));
}

/** The actions for the total. None if something ran whose amount nobody knows. */
export function listActionsForTotal(
  outcomes: readonly Outcome[],
): ProposedAction[] {
  return outcomes.some(
    ({ state }) => state === 'notApproved' || state === 'repeated',
  )
    ? []
    : outcomes.flatMap(({ state, runs }) =>
        state === 'done' && runs ? [runs] : [],
      );
}
