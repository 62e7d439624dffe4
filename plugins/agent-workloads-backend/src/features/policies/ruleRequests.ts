import {
  formatMoney,
  PLUGIN_ID,
  type AskedApproval,
  type RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { assertInteractive } from '../../core/api/callers/CallerResolver';
import { computeDigest } from '../../core/domain/digest';
import { withAuditEvent } from '../../core/runtime/audited';
import type {
  PipelineRef,
  PolicyContext,
  PolicyDependencies,
} from './authorizePipelineRead';
import { addRule, type NewRule } from './addRule';
import { listGovernors } from './policyAccess';
import { submitRequest } from '../requests';

interface StoredRuleRequest {
  ref: PipelineRef;
  rule: NewRule;
  by: string;
  /** What approvers read. */
  shown: { pipeline: string; rule: string };
}

const ADD_RULE = 'add-rule';
const WRITE_TIMEOUT_MS = 60_000;
/** Longer than any gate waits. */
const RETENTION_MS = 90 * 86_400_000;

/**
 * Asks those who may govern a pipeline to approve an offered rule. The action at their gate only references a stored
 * request, so nobody can substitute another rule or omit who proposed it.
 */
export async function requestRule(
  context: PolicyContext,
  { ref, rule, offer }: { ref: PipelineRef; rule: NewRule; offer: RuleOffer },
): Promise<AskedApproval> {
  const { credentials, db, clock, callers } = context;
  const governors = listGovernors(context);
  const person = await callers.assertPerson(
    credentials,
    'Only users can request rules',
  );
  assertInteractive(person, 'ask for team rules');
  const { userEntityRef: by } = person;
  const shown = {
    pipeline: formatPipeline(ref),
    rule: `${rule.title}, at most ${formatDailyLimit(offer)} a day, until ${
      offer.until
    }${offer.replaces ? `. It replaces: ${offer.replaces}` : ''}`,
  };
  // Idempotent per person and rule, even after further approvals.
  const id = computeDigest([by, ref, offer.id]).slice(-32);
  const now = clock.now();
  const cutoff = new Date(now.getTime() - RETENTION_MS).toISOString();
  await db('rule_requests').where('at', '<', cutoff).delete();
  await db('rule_requests')
    .insert({
      id,
      at: now.toISOString(),
      request: JSON.stringify({ ref, rule, by, shown, offer }),
    })
    .onConflict('id')
    .ignore();
  const first = await getStored(context, id);
  return submitRequest(
    context,
    {
      title: `${offer.replaces ? 'Changed' : 'New'} rule for ${ref.name}: ${
        rule.title
      }`,
      description: describeReplay(first.offer),
      approvers: governors.length > 0 ? governors : undefined,
      actions: [
        {
          id: rule.name,
          title: `Add the rule to the policy of ${ref.name}`,
          use: `${PLUGIN_ID}:${ADD_RULE}`,
          parameters: { ...shown, request: id },
        },
      ],
      files: [
        {
          name: 'rule.txt',
          text: `${first.rule.text}\n\n${first.rule.tests}\n`,
        },
      ],
    },
    credentials,
    id,
  );
}

/** The action runner runs this action with the approver's permissions. */
export function registerAddRule(context: PolicyDependencies): void {
  const { actionsRegistry, auditor } = context;
  actionsRegistry.register({
    name: ADD_RULE,
    title: 'Add a rule that somebody asked for',
    description:
      "Adds an auto-approval rule to a pipeline's policy. Backstage proposes this action when an approver selects Request this rule. Do not call it yourself.",
    attributes: { readOnly: false, destructive: false, idempotent: true },
    schema: {
      input: z =>
        z.object({
          pipeline: z.string(),
          rule: z.string(),
          request: z.string().max(80),
        }),
      output: z => z.object({ rule: z.string() }),
    },
    action: async ({ input: { request, ...shown }, credentials }) => {
      const { ref, rule, by, ...stored } = await getStored(context, request);
      if (computeDigest(shown) !== computeDigest(stored.shown))
        throw new InputError(
          `The request is for another rule than this action says: ${stored.shown.rule}, in ${stored.shown.pipeline}`,
        );
      const signal = AbortSignal.timeout(WRITE_TIMEOUT_MS);
      const caller = { ...context, credentials, signal };
      await withAuditEvent(
        auditor,
        {
          eventId: 'policy-change',
          severityLevel: 'high',
          meta: { ...ref, rule: rule.name, proposedBy: by },
        },
        () => addRule(caller, ref, { rule, proposedBy: [by] }),
      );
      return { output: { rule: rule.name } };
    },
  });
}

/** Approving one of the pipeline's requests adds no rule afterwards. */
export async function deleteRuleRequests(
  { db }: Pick<PolicyDependencies, 'db'>,
  ref: PipelineRef,
): Promise<void> {
  await db('rule_requests')
    .where('request', 'like', `%"shown":{"pipeline":"${formatPipeline(ref)}"%`)
    .delete();
}

function formatPipeline({ cluster, namespace, name }: PipelineRef): string {
  return `${cluster}/${namespace}/${name}`;
}

async function getStored(
  context: PolicyDependencies,
  id: string,
): Promise<StoredRuleRequest & { offer: RuleOffer }> {
  const row = await context.db('rule_requests').where({ id }).first();
  if (!row)
    throw new InputError(
      `Nobody has asked for a rule with the request ${id}, or its pipeline was removed since`,
    );
  return JSON.parse(row.request);
}

function describeReplay(offer: RuleOffer): string {
  const { approved, rejected, people, spared, gates, expectedRate } = offer;
  const days = formatCount(offer.days, 'day');
  const actions = formatCount(approved + rejected, 'action');
  const approvers = people === 1 ? 'one person' : `${people} people`;
  const percent = Number(((expectedRate ?? 0) * 100).toFixed(1));
  return [
    `In ${days}, the rule would have approved ${actions} and spared ${spared} of ${gates} gates.`,
    `People rejected ${rejected} of these actions, and ${approvers} approved the others.`,
    percent > 0 && `Expect about ${percent}% of its approvals to be wrong.`,
    'It never applies to runs requested by anyone who proposed or approved it.',
  ]
    .filter(Boolean)
    .join(' ');
}

function formatCount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

function formatDailyLimit({
  amountPerDay: [amount],
  actionsPerDay = 0,
}: RuleOffer): string {
  return amount
    ? formatMoney(amount, 'en')
    : formatCount(actionsPerDay, 'action');
}
