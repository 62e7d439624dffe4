import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { z } from 'zod';
import { limitReasons } from '../domain/rules/actionVerdicts';
import {
  MAX_ACTIONS_PER_DAY,
  MAX_AMOUNT_PER_DAY,
} from '../domain/rules/dailyLimits';
import { TEAM_RULES_ENTRYPOINT, type TeamRule } from '../domain/rules/teamRule';
import {
  findUnknownFields,
  type UnknownField,
} from '../domain/rules/unknownFields';
import { truncate } from '../domain/text';

/** The Rego rule that every engine evaluates. */
export const DECISION_PATH = 'agent_workloads/gate/decision';

/** Limits of the custom resource for a verdict. */
const MAX_CODE_LENGTH = 64;
const MAX_TEXT_LENGTH = 256;

const verdictSchema = z.enum(['allow', 'deny', 'review']);
const reasonsSchema = z
  .array(
    z.object({
      code: z.string().min(1),
      message: z.string().min(1),
      wouldPass: z.string().min(1).optional(),
    }),
  )
  .default([]);

const actionSchema = z.object({
  id: z.string(),
  // People decide about an action if its verdict is missing or unknown.
  verdict: verdictSchema.catch('review'),
  reasons: reasonsSchema,
});
const AMOUNTS_HINT =
  'Write amounts with currencies in capitals, e.g. {"EUR": 500}, or leave the field out';
const limits = {
  amountPerDay: z
    .record(
      z.string().regex(/^[^\p{Ll}]{1,10}$/u),
      z.number().min(0).max(MAX_AMOUNT_PER_DAY),
      AMOUNTS_HINT,
    )
    .refine(amounts => Object.keys(amounts).length > 0, AMOUNTS_HINT)
    .optional(),
  actionsPerDay: z.number().int().min(0).max(MAX_ACTIONS_PER_DAY).optional(),
};
/** An unreadable cost doesn't invalidate the decision: only its action needs approval. */
const costsSchema = z.record(
  z.string(),
  z.unknown(),
  'Write costs by action ID, e.g. {"T-1": {"value": 20, "currency": "EUR"}}',
);
const decisionSchema = z.object({
  verdict: verdictSchema,
  reasons: reasonsSchema,
  actions: z.array(actionSchema).optional(),
  teamsMayOverrule: z
    .strictObject({ reasons: z.array(z.string()), ...limits })
    .optional(),
  autoApprovalLimits: z
    .strictObject({ ...limits, costs: costsSchema.optional() })
    .optional(),
});
const teamRulesSchema = z.record(
  z.string().regex(/^[a-z0-9-]{1,48}$/),
  z.strictObject({
    actions: z.array(z.string()),
    until: z.iso.date().optional(),
    spotChecks: z.boolean().optional(),
    ...limits,
  }),
  'Write each rule as pass_alone["name"], with at most 48 of a-z, 0-9 and - in its name',
);

/**
 * Validates an engine's result, because policies are user-written. Throws if it is not a verdict with reasons.
 * Truncates what the custom resource would reject. Ignores unknown fields, unless one is a misspelling that would
 * auto-approve more.
 */
export function parsePolicyDecision(
  result: unknown,
): Pick<
  PolicyVerdict,
  'verdict' | 'reasons' | 'actions' | 'teamsMayOverrule' | 'autoApprovalLimits'
> {
  if (result === undefined) {
    throw new Error('The policy has no decision for this input');
  }
  const parsed = decisionSchema.safeParse(result);
  if (!parsed.success) {
    throw new Error(
      `The policy's decision is invalid: ${z.prettifyError(parsed.error)}`,
    );
  }
  assertNoTypo(findUnknownFields(result));
  const { verdict, reasons, actions, teamsMayOverrule, autoApprovalLimits } =
    parsed.data;
  return {
    verdict,
    ...(teamsMayOverrule && { teamsMayOverrule }),
    ...(autoApprovalLimits && { autoApprovalLimits }),
    reasons: truncateReasons(reasons),
    ...(actions && {
      actions: actions.map(action => ({
        ...action,
        reasons: truncateReasons(action.reasons),
      })),
    }),
  };
}

function assertNoTypo(fields: readonly UnknownField[]): void {
  const typo = fields.find(({ isUnsafe }) => isUnsafe);
  if (!typo) return;
  const name = truncate(typo.name, MAX_CODE_LENGTH);
  throw new Error(
    `The policy's decision is invalid: Unrecognized key: "${name}". Did you mean "${typo.suggestion}"?`,
  );
}

/** Throws if a decision has limits that would stop every gate. The rest of it may need a real input to be valid. */
export function assertValidLimits(result: unknown): void {
  assertNoTypo(
    findUnknownFields(result).filter(
      ({ suggestion }) => suggestion === 'autoApprovalLimits',
    ),
  );
  const schema = decisionSchema.pick({ autoApprovalLimits: true });
  const { error } = schema.safeParse(Object(result));
  if (error?.issues.some(({ path }) => path.length > 0))
    throw new Error(
      `The policy's decision is invalid: ${z.prettifyError(error)}`,
    );
}

/** Checks the value of `pass_alone`. Throws if it is not valid. */
export function readTeamRules(result: unknown = {}): TeamRule[] {
  const parsed = teamRulesSchema.safeParse(result);
  if (!parsed.success) {
    throw new Error(
      `The policy's ${TEAM_RULES_ENTRYPOINT} is invalid: ${z.prettifyError(
        parsed.error,
      )}`,
    );
  }
  return Object.entries(parsed.data).map(([name, rule]) => ({ name, ...rule }));
}

function truncateReasons(reasons: PolicyReason[]): PolicyReason[] {
  const shown = reasons.map(({ code, message, wouldPass }) => ({
    code: truncate(code, MAX_CODE_LENGTH),
    message: truncate(message, MAX_TEXT_LENGTH),
    ...(wouldPass && { wouldPass: truncate(wouldPass, MAX_TEXT_LENGTH) }),
  }));
  return limitReasons(shown);
}
