import type { Selection } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readSelection } from '../../domain/gate/selection';
import { getGateMasks } from '../read/getAttemptMask';
import { loadAttempt } from '../read/loadAttempt';
import type { CallContext } from '../callers/CallerResolver';
import type { GateServices } from './services';
import type { GateRef } from './PendingDecision';

/** Puts back the answers that were sent as the gate shows them. Only equal answers count together, even if they are masked. */
export async function keepMaskedAnswers(
  context: CallContext<GateServices>,
  { nodeId, ...ref }: GateRef,
  selection: Selection | undefined,
): Promise<Selection | undefined> {
  const sent = Object.entries(selection?.answers ?? {});
  if (!sent.some(([, value]) => String(value).includes('***')))
    return selection;
  const live = await context.liveWorkloads.read(ref);
  if (!live?.kind.usesConnection) return selection;
  const attempt = await loadAttempt(context, { ...ref, attempt: live.attempt });
  const { answerMask } = (await getGateMasks(context, attempt))(nodeId);
  const { decisions = [] } =
    attempt.gates().find(({ gate }) => gate.nodeId === nodeId)?.trusted ?? {};
  const given = decisions.flatMap(decision =>
    Object.entries(readSelection(decision).answers ?? {}),
  );
  const answers = sent.map(
    ([name, value]) =>
      given.findLast(
        ([id, stored]) =>
          id === name && answerMask(String(stored), id) === value,
      ) ?? [name, value],
  );
  return { ...selection, answers: Object.fromEntries(answers) };
}
