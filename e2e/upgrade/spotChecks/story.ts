import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  Approval,
  ApprovalRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { refOf, type People, type Person } from '../../Person';
import { createRequestPipeline, savePolicy } from '../pipelines';
import { askPolicy, isSpotCheck, waitForApproval } from '../requests';

export const CHECKED_PIPELINE = 'spot-checked';

const HAND_WRITTEN = `package agent_workloads.gate

decision := {"verdict": "allow"}

pass_alone["restarts"] := {
	"actionsPerDay": 50,
	"spotChecks": true,
	"actions": [action.id |
		some action in input.actions
		action.kind == "restart"
	],
}
`;

/** The hand-written rule covers it. */
export const RESTART = {
  id: 'restart',
  kind: 'restart',
  title: 'Restart the shop',
  destructive: false,
};

/** The rule from the form covers it. */
export const REFUND = {
  id: 'refund',
  kind: 'refund',
  title: 'Refund 20 EUR',
  destructive: false,
  parameters: { amount: 20, currency: 'EUR' },
};

/** Adam excludes these. They differ from the others, which his objection would otherwise keep from the rules. */
const BAD_RESTART = {
  ...RESTART,
  title: 'Restart the database',
  parameters: { service: 'database' },
};
const BAD_REFUND = {
  ...REFUND,
  title: 'Refund 15 EUR',
  parameters: { amount: 15, currency: 'EUR' },
};

/** Its confidence is so low that only a rule can auto-approve it. */
export const requestActions = (
  requester: Person,
  actions: ApprovalRequest['actions'],
): Promise<Approval> =>
  askPolicy(requester, randomUUID(), {
    title: 'Routine work',
    pipeline: CHECKED_PIPELINE,
    confidence: 0.9,
    actions,
  });

/** Adam approves four of five refunds, and Petra makes a rule from one of them. */
async function addRuleFromForm({ rita, adam, petra }: People): Promise<void> {
  const refunds = [...'abcd'].map(id => ({ ...REFUND, id }));
  const { id } = await requestActions(rita, [...refunds, BAD_REFUND]);
  const selection = { excluded: [BAD_REFUND.id] };
  await adam.decide(id, { decision: 'approve', selection });
  const { gateHistory } = await petra.client.getWorkload(refOf(id));
  const [{ workflowUid = '', nodeId = '' } = {}] = gateHistory;
  const gate = { workflowUid, nodeId };
  const pipeline = refOf(CHECKED_PIPELINE);
  while (!(await petra.client.getOffer(pipeline, gate)).isKnown)
    await sleep(500);
  const action = { ...gate, actionId: 'a' };
  const offer = await petra.client.previewRule(pipeline, action);
  await petra.client.takeOffer(pipeline, { ...action, id: offer.id });
}

/** One in ten gates is drawn. Returns the id of that request. */
async function requestUntilDrawn(requester: Person): Promise<string> {
  for (;;) {
    const approval = await requestActions(requester, [RESTART]);
    if (isSpotCheck(approval)) return approval.id;
    if (approval.state !== 'Approved')
      throw new Error(
        `The rule stopped approving before a spot check was drawn. If its daily limit is used up, record again: ${approval.policyReasons}`,
      );
  }
}

/** Withdraws a spot check, so that the requester's next gate is checked instead. */
export async function passOnSpotCheck(
  requester: Person,
  id: string,
): Promise<void> {
  await requester.client.withdrawApproval(id);
  await waitForApproval(requester, id, ({ isEnded }) => isEnded);
}

/** Leaves two rules with one decided spot check, in which Adam excluded the restart. Another spot check waits. */
export async function drawSpotChecks(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const { rita, adam, petra } = people;
  await createRequestPipeline(petra, cluster, CHECKED_PIPELINE);
  await savePolicy(petra, CHECKED_PIPELINE, HAND_WRITTEN);
  await addRuleFromForm(people);
  // A rule applies only to gates that open in a later second.
  await sleep(2_000);
  await passOnSpotCheck(rita, await requestUntilDrawn(rita));
  const { id } = await requestActions(rita, [BAD_RESTART, REFUND]);
  const selection = { excluded: [BAD_RESTART.id] };
  await adam.decide(id, { decision: 'approve', selection });
  await waitForApproval(rita, id, ({ isEnded }) => isEnded);
  await requestUntilDrawn(rita);
}
