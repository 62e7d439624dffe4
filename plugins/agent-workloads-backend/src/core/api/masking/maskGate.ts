import type {
  GateView,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { maskLoopItems } from '../../domain/run/masking/loopItems';
import { maskSentence, type TextMask } from './maskValues';

/** The masks for one gate. */
export interface GateMasks {
  mask: TextMask;
  answerMask: TextMask;
}

export function maskGateName<T extends { name: string; title?: string }>(
  gate: T,
  mask: TextMask,
): T {
  return {
    ...gate,
    name: maskLoopItems(gate.name, mask),
    ...(gate.title && { title: maskLoopItems(gate.title, mask) }),
  };
}

export function maskAnswers<T>(
  answers: Readonly<Record<string, T>>,
  mask: TextMask,
): Record<string, T | string> {
  return Object.fromEntries(
    Object.entries(answers).map(([name, value]) => [
      name,
      typeof value === 'string' ? mask(value, name) : value,
    ]),
  );
}

/** Masks a gate's name and answers, and the texts that repeat them. */
export function maskGate(
  gate: GateView,
  { mask, answerMask }: GateMasks,
): GateView {
  const { reason, problem, revision, outcome, policy } = gate;
  const maskText = (text: string) => maskSentence(text, mask);
  const maskDecision = <T extends { selection?: Selection }>(
    decision: T,
  ): T => {
    const { selection } = decision;
    if (!selection?.answers) return decision;
    const answers = maskAnswers(selection.answers, answerMask);
    return { ...decision, selection: { ...selection, answers } };
  };
  return {
    ...maskGateName(gate, mask),
    ...(reason && { reason: maskText(reason) }),
    ...(problem && { problem: maskText(problem) }),
    ...(revision && {
      revision: { ...revision, changes: revision.changes.map(maskText) },
    }),
    missing: gate.missing.map(maskText),
    ...(policy && {
      policy: {
        ...policy,
        deniedEdit: policy.deniedEdit && maskText(policy.deniedEdit),
        reasons: policy.reasons.map(each => ({
          ...each,
          message: maskText(each.message),
        })),
      },
    }),
    ...(outcome && { outcome: maskDecision(outcome) }),
    decisions: gate.decisions.map(maskDecision),
  };
}
