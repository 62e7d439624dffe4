import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { RegoEngine } from './backend';

export const DAILY_LIMIT = 100;
export const MAX_AMOUNT = 500;

/** The pipeline policies that people save. */
export type Policy =
  | 'team-rule'
  | 'review'
  | 'no-bonus'
  | 'small-amounts'
  | 'bonus-needs-refund'
  | 'failing';

/** The amount of each action, by its ID. */
export type Amounts = Record<string, number | undefined>;

/** The actions that a policy doesn't let run. */
export function listBlocked(policy: Policy, amounts: Amounts): string[] {
  return Object.keys(amounts).filter(
    id =>
      policy === 'failing' ||
      (policy === 'no-bonus' && id === 'bonus') ||
      (policy === 'small-amounts' && (amounts[id] ?? 0) > MAX_AMOUNT) ||
      (policy === 'bonus-needs-refund' && !('refund' in amounts)),
  );
}

export const toPolicyText = (policy: Policy): string =>
  `package agent_workloads.gate\n\n# ${policy}\n${
    policy === 'team-rule' ? '\npass_alone["refunds"] := {}\n' : ''
  }`;

type PolicyText = { name: string; text: string };

const readPolicy = ({ text }: PolicyText) =>
  /^# (.*)$/m.exec(text)?.[1] as Policy;

/** Knows the policies by the comment in their text. OPA would take most of the time. */
export class StandInEngine extends RegoEngine {
  override async decide(
    file: PolicyText,
    { actions }: PolicyInput,
  ): Promise<PolicyVerdict> {
    const policy = readPolicy(file);
    const revision = this.getRevision(file);
    if (policy === 'team-rule')
      return { verdict: 'allow', reasons: [], revision };
    if (policy === 'failing') throw new Error('The policy failed');
    const amounts = Object.fromEntries(
      actions.map(({ id, amount }) => [id, amount?.value]),
    );
    const blocked = listBlocked(policy, amounts);
    const reasons = [{ code: policy, message: `The rule ${policy}` }];
    return {
      verdict: 'review',
      reasons,
      revision,
      actions: actions.map(({ id }) => ({
        id,
        verdict: blocked.includes(id) ? 'deny' : 'review',
        reasons,
      })),
    };
  }

  /** The team rule auto-approves refunds, up to the daily limit. */
  override async decideTeamRules(
    file: PolicyText,
    { actions = [] }: Partial<PolicyInput>,
  ) {
    const rule = {
      name: 'refunds',
      actions: actions.map(({ id }) => id),
      amountPerDay: { EUR: DAILY_LIMIT },
    };
    return {
      rules: file.text.includes('pass_alone') ? [rule] : [],
      errors: [],
    };
  }

  /** Save finds nothing wrong with any policy. */
  override async query() {
    return { verdict: 'allow' };
  }

  override async findEscapedSearches() {
    return [];
  }

  override async findInvalidConstants() {
    return [];
  }
}
