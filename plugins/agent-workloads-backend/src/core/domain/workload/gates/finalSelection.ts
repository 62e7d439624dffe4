import type { Selection } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { isDenied } from '../../rules/actionVerdicts';
import { toPolicyActions } from './buildPolicyInput';
import { applySelection } from '../../gate/selection';

/** Everything that can make what runs differ from what was proposed. */
export interface FinalSelection {
  selection: Selection;
  /** The policy's verdicts on the proposed actions. */
  actionVerdicts: string | undefined;
  doneBefore: string | undefined;
}

/** The policy's input with only the actions that run, as they run, and with the approvers' answers. */
export function toFinalInput(
  input: PolicyInput,
  { selection, actionVerdicts, doneBefore }: FinalSelection,
): PolicyInput {
  const { answers } = selection;
  const actions = applySelection(input.actions, selection, doneBefore)
    .filter(({ index }) => !isDenied(actionVerdicts, index))
    .map(({ action }) => action);
  return {
    ...input,
    actions: toPolicyActions(actions),
    ...(answers && { answers }),
  };
}

/** Undefined unless the verdict denies the run, or one of these actions. */
export function describeDenial(
  verdict: PolicyVerdict,
  actions: ReadonlyArray<{ id: string }>,
  { edited = {} }: Selection,
): string | undefined {
  const ids = new Set(actions.map(({ id }) => id));
  const denials = (verdict.actions ?? []).filter(
    action => action.verdict === 'deny' && ids.has(action.id),
  );
  const isRunDenied = verdict.verdict === 'deny';
  // The denial of a run passes to its actions, but without its reasons.
  const denied =
    denials.find(({ reasons }) => reasons.length > 0) ??
    (isRunDenied ? undefined : denials[0]);
  if (!denied && !isRunDenied) return undefined;
  const kind = denied && Object.hasOwn(edited, denied.id) ? 'edited ' : '';
  const subject = denied ? `the ${kind}action ${denied.id}` : 'this selection';
  const why = (denied ?? verdict).reasons.map(({ message }) => message);
  return `The policy denies ${subject}: ${why.join('; ') || 'no reason given'}`;
}
