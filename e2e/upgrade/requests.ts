import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  Approval,
  ApprovalRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EmbeddedApi } from '../browser/EmbeddedApi';
import type { People, Person } from '../Person';
import { DOWNLOAD_URL, MISSING_URL, WEBHOOK_URL } from './ExternalServer';
import { createRequestPipeline, readExample, savePolicy } from './pipelines';

const TIMEOUT_MS = 180_000;
/** Its team rule auto-approves refunds of up to 100 EUR each, and 500 EUR a day. */
export const RULE_PIPELINE = 'small-refunds';
export const HELD_PIPELINE = 'deployments';

const templateAction = (name: string, values: Record<string, string>) => ({
  id: name,
  title: `Run the template ${name}`,
  use: 'scaffolder:execute-template',
  parameters: { templateRef: `template:default/${name}`, values },
});

/** The recorded requests, by their idempotency key. */
const REQUESTS = {
  waiting: {
    title: 'A database for the shop',
    actions: [templateAction('database', { name: 'shop' })],
    files: [{ name: 'plan.md', text: 'The shop has **grown**.' }],
    webhook: WEBHOOK_URL,
  },
  'in-progress': {
    title: 'Download a dump, then create its database',
    actions: [
      templateAction('download', { url: DOWNLOAD_URL }),
      templateAction('database', { name: 'restored' }),
    ],
  },
  'one-of-two': {
    title: 'A production store',
    actions: [templateAction('store', { tier: 'production' })],
    approvers: ['user:default/adam', 'user:default/petra'],
    requiredApprovals: 2,
  },
  'pending-webhook': {
    title: 'Delete the old logs',
    actions: [{ id: 'logs', title: 'Delete 310 GB of logs' }],
    webhook: WEBHOOK_URL,
  },
  paused: {
    title: 'Download a lost dump, then create its database',
    actions: [
      templateAction('download', { url: MISSING_URL }),
      templateAction('database', { name: 'empty' }),
    ],
  },
  held: {
    title: 'Deploy the shop',
    pipeline: HELD_PIPELINE,
    actions: [{ id: 'deploy', title: 'Deploy version 12' }],
  },
} satisfies Record<string, ApprovalRequest>;

/** Returns the id of the request. Only the first call with a key creates one. */
export async function submitRequest(
  requester: Person,
  idempotencyKey: keyof typeof REQUESTS,
): Promise<string> {
  const body = {
    approvers: ['user:default/adam'],
    ...REQUESTS[idempotencyKey],
  };
  const options = { idempotencyKey };
  return (await requester.client.requestApproval(body, options)).id;
}

/** Sends a request, and waits for the policy's verdict. Only the first call with a key creates one. */
export async function askPolicy(
  requester: Person,
  idempotencyKey: string,
  request: ApprovalRequest,
): Promise<Approval> {
  const { id } = await requester.client.requestApproval(
    { mode: 'PolicyThenManual', ...request },
    { idempotencyKey },
  );
  return waitForApproval(
    requester,
    id,
    ({ state, isEnded }) => isEnded || state === 'Waiting',
  );
}

export const isSpotCheck = ({ policyReasons = [] }: Approval): boolean =>
  policyReasons.some(reason => /spot check/i.test(reason));

/** Requests refunds in EUR that only the team rule can auto-approve, and waits for the policy's verdict. */
export async function requestRefunds(
  { rita, adam }: People,
  amounts: number[],
): Promise<Approval> {
  for (;;) {
    const approval = await askPolicy(rita, randomUUID(), {
      title: 'Refunds',
      pipeline: RULE_PIPELINE,
      confidence: 0.9,
      actions: amounts.map((amount, index) => ({
        id: `refund-${index}`,
        title: `Refund ${amount} EUR`,
        destructive: false,
        parameters: { amount, currency: 'EUR' },
      })),
    });
    if (!isSpotCheck(approval)) return approval;
    // It came by chance, and uses nothing of the daily limit.
    await adam.decide(approval.id, { decision: 'approve' });
    await waitForApproval(rita, approval.id, ({ isEnded }) => isEnded);
  }
}

export async function waitForApproval(
  { client }: Person,
  id: string,
  predicate: (approval: Approval) => boolean,
): Promise<Approval> {
  const deadline = Date.now() + TIMEOUT_MS;
  for (;;) {
    const approval = await client.getApproval(id);
    if (predicate(approval)) return approval;
    if (Date.now() > deadline)
      throw new Error(`Timed out waiting for ${JSON.stringify(approval)}`);
    await sleep(250);
  }
}

/** Uses 430 EUR of the team rule's daily limit. A refund that is too large for the rule waits. */
async function useTeamRule(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const { petra } = people;
  await createRequestPipeline(petra, cluster, RULE_PIPELINE);
  await savePolicy(
    petra,
    RULE_PIPELINE,
    readExample('policies/amount-limit.rego'),
    readExample('policies/amount-limit_test.rego'),
  );
  // A rule applies only to gates that open in a later second.
  await sleep(2_000);
  const { state, message } = await requestRefunds(
    people,
    [100, 100, 100, 100, 30],
  );
  if (state !== 'Approved')
    throw new Error(`The team rule did not apply: ${message}`);
  await requestRefunds(people, [200]);
}

/** Leaves a waiting request, one with one of two approvals, an action in progress, and a partly used daily limit. */
export async function createRequests(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const { rita, adam } = people;
  await rita.untilTemplate('database');
  await rita.untilTemplate('download');
  await rita.untilTemplate('store');
  await submitRequest(rita, 'waiting');
  await adam.decide(await submitRequest(rita, 'one-of-two'), {
    decision: 'approve',
  });
  await submitRequest(rita, 'pending-webhook');
  const id = await submitRequest(rita, 'in-progress');
  await adam.decide(id, { decision: 'approve' });
  await waitForApproval(rita, id, ({ actions }) =>
    Boolean(actions[0]?.result?.task),
  );
  await useTeamRule(people, cluster);
}

/** Call it last: the backoff doubles with each failed delivery, and the upgrade test has to wait for the next one. */
export async function failWebhook({ rita, adam }: People): Promise<void> {
  const id = await submitRequest(rita, 'pending-webhook');
  await adam.decide(id, { decision: 'approve', comment: 'Nobody reads them' });
  await waitForApproval(rita, id, ({ webhookProblem }) =>
    Boolean(webhookProblem),
  );
}
