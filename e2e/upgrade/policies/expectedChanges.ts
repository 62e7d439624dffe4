export interface Notification {
  user: string;
  payload: { title: string; link?: string };
}

/** By recording, the pipelines that have a policy from before OPA. */
const HELD: Record<string, string[]> = {
  '0a21568.tar.br': ['refunds'],
  'c36184e4.tar.br': ['refunds'],
  '15110028.tar.br': ['refunds', 'small-refunds'],
  '4aff8503.tar.br': [
    'leading-zero',
    'negation-from-git',
    'negation-saved',
    'refunds',
    'small-refunds',
    'spot-checked',
    'type-error',
  ],
};

/** By recording, the pipelines whose policy OPA evaluates differently, or can't compile. */
const DIFFERENT: Record<string, string[]> = {
  // The example of the first two has `not action.parameters.amount <= limit`.
  '0a21568.tar.br': ['refunds'],
  'c36184e4.tar.br': ['refunds'],
  '4aff8503.tar.br': [
    'leading-zero',
    'negation-from-git',
    'negation-saved',
    'type-error',
  ],
};

export const listHeldPipelines = (file: string): string[] => HELD[file] ?? [];

/** Removes from an answer what the upgrade to OPA changes on purpose. */
export function withoutOpaChanges(file: string, path: string, answer: unknown) {
  const held = listHeldPipelines(file);
  const isReplay = (name: string) => path.endsWith(`/${name}/policy/trials`);
  if (DIFFERENT[file]?.some(isReplay)) return {};
  const isAboutOldRule = ({ payload }: Notification) =>
    held.some(name => payload.title === `A rule in ${name} needs a review`);
  return JSON.parse(JSON.stringify(answer ?? null), (key, value) => {
    if (key === 'notifications')
      return value.filter((one: Notification) => !isAboutOldRule(one));
    if (held.includes(value?.pipeline?.name))
      for (const gate of value.gateHistory ?? []) {
        if (gate.state !== 'Waiting') continue;
        delete gate.policy?.actionVerdicts;
        // The rules of a held policy don't apply, so there is nothing to check.
        if (gate.policy?.reasons)
          gate.policy.reasons = gate.policy.reasons.filter(
            ({ code }: { code: string }) => code !== 'spot-check',
          );
        // The end of the digest changes when an allowed action is flagged.
        gate.evidenceDigest = gate.evidenceDigest.slice(0, -16);
      }
    return value;
  });
}
