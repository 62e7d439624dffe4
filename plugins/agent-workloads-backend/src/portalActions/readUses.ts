import type { Proposal, ProposedAction } from '../domain/contract/proposal';
import { inputProblem } from '../domain/portalActions/inputProblem';
import {
  EXECUTE_TEMPLATE,
  hasUses,
  keyOfUse,
  withDefaults,
  type Use,
  type UsesReading,
} from '../domain/portalActions/uses';
import type { Portal } from './Portal';

/** They run one after the other, and each has its form on the page. */
const MAX_ACTIONS = 200;

/** Checks the actions that the portal would run against what Backstage says now. Rejects if a plugin does not answer. */
export async function readUses(
  proposal: Proposal,
  registry: Pick<Portal['registry'], 'read' | 'templates'>,
): Promise<UsesReading> {
  if (!hasUses(proposal)) return { uses: {} };
  const actions = proposal.actions.filter(({ use }) => use !== undefined);
  if (actions.length > MAX_ACTIONS)
    return {
      problem: `The portal runs at most ${MAX_ACTIONS} actions after a gate, and ${actions.length} have "use"`,
    };
  const describe = await registry.read();
  const read = async ({ use = '', parameters }: ProposedAction) => {
    const found = describe(use);
    if ('problem' in found || use !== EXECUTE_TEMPLATE) return found;
    const template = await registry.templates.describe(parameters?.templateRef);
    return 'problem' in template ? template : { ...found, ...template };
  };
  const uses = new Map<string, Use>();
  for (const action of actions) {
    const key = keyOfUse(action);
    const use = uses.get(key) ?? (await read(action));
    const refuse = (why: string) => ({
      problem: `The portal can't run the action ${action.id}: ${why}`,
    });
    if ('problem' in use) return refuse(use.problem);
    const wrong = inputProblem(use, withDefaults(action.parameters ?? {}, use));
    if (wrong) return refuse(wrong);
    uses.set(key, use);
  }
  return { uses: Object.fromEntries(uses) };
}
