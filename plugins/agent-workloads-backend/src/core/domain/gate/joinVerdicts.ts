import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { getStrictestVerdict } from '../rules/actionVerdicts';
import { flagUnclearAmounts } from './flagUnclearAmounts';
import { MAX_POLICY_ERRORS } from '../rules/policyErrors';

/** Combines the platform's and the pipeline's verdicts. Amounts that no policy can compare require a review. */
export function combinePolicyVerdicts(
  { actions }: Pick<PolicyInput, 'actions'>,
  {
    platform,
    pipelineVerdict,
  }: { platform: PolicyVerdict; pipelineVerdict?: PolicyVerdict },
): PolicyVerdict {
  const unclear = flagUnclearAmounts(actions);
  const amountVerdict = {
    verdict: 'allow' as const,
    reasons: [],
    actions: unclear,
  };
  return joinVerdicts(actions, [
    platform,
    ...(pipelineVerdict ? [pipelineVerdict] : []),
    ...(unclear.length > 0 ? [amountVerdict] : []),
  ]);
}

/** Joins the verdicts of several policies. The stricter one wins, for the run and for each action. */
export function joinVerdicts(
  actions: ReadonlyArray<{ id: string }>,
  [first, ...others]: readonly [PolicyVerdict, ...PolicyVerdict[]],
): PolicyVerdict {
  if (others.length === 0) return first;
  const all = [first, ...others];
  const revisions = all.flatMap(({ revision }) => revision ?? []);
  const errors = all
    .flatMap(verdict => verdict.errors ?? [])
    .slice(0, MAX_POLICY_ERRORS);
  return {
    ...first,
    verdict: getStrictestVerdict(all.map(({ verdict }) => verdict)),
    reasons: all
      .filter(
        ({ verdict }) =>
          verdict === getStrictestVerdict(all.map(policy => policy.verdict)),
      )
      .flatMap(({ reasons }) => reasons),
    actions: all.flatMap(policyVerdict =>
      expandActionVerdicts(actions, policyVerdict),
    ),
    ...(errors.length > 0 && { errors }),
    ...(revisions.length > 0 && { revision: revisions.join(' ') }),
  };
}

/** Lists a verdict for every action, so that it does not depend on the other policies. */
function expandActionVerdicts(
  actions: ReadonlyArray<{ id: string }>,
  { verdict, actions: named = [] }: PolicyVerdict,
): NonNullable<PolicyVerdict['actions']> {
  const known = new Set(named.map(({ id }) => id));
  const others = actions.filter(({ id }) => !known.has(id));
  return [...named, ...others.map(({ id }) => ({ id, verdict, reasons: [] }))];
}
