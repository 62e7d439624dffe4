import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { z } from 'zod';
import type { PolicyError } from '../domain/rules/policyErrors';
import { truncate } from '../domain/text';

const decisionSchema = z.object({
  actions: z.array(
    z.object({ id: z.string(), verdict: z.unknown().optional() }),
  ),
});

/** An action without a verdict is left to people. */
const KNOWN_VERDICTS: unknown[] = ['allow', 'review', 'deny', undefined];

const quote = (value: unknown) => truncate(JSON.stringify(value), 64);

/** Finds verdicts on actions that can't do what their author meant. Names the first of each kind. */
export function findVerdictErrors(
  decision: unknown,
  { actions: proposed = [] }: Partial<PolicyInput>,
  file: string,
): PolicyError[] {
  const { actions = [] } = decisionSchema.safeParse(decision).data ?? {};
  if (actions.length === 0) return [];
  const ids = new Set(proposed.map(({ id }) => id));
  const lost = actions.find(
    ({ id, verdict }) => verdict !== 'allow' && !ids.has(id),
  );
  const unknown = actions.find(
    ({ verdict }) => !KNOWN_VERDICTS.includes(verdict),
  );
  return [
    lost &&
      `the verdict ${quote(lost.verdict ?? 'review')} is for the ID ${quote(
        lost.id,
      )}, which no action has. Use the action's id`,
    unknown &&
      `the verdict ${quote(
        unknown.verdict,
      )} is unknown, so it counts as "review". Write "allow", "review" or "deny"`,
  ].flatMap(message => (message ? { file, message } : []));
}
