import type { EmbeddedApi } from '../browser/EmbeddedApi';
import { runRefunds } from '../browser/refunds';
import { isWaiting, refOf, type People } from '../Person';
import { createArgoNamespace } from './argoNamespace/story';
import { startBatches } from './batches/story';
import { useUpBudget } from './budget/story';
import { runWithOtherValues } from './changedValues/story';
import { completeUntilRemoved } from './cleanedUp/story';
import { startConnectedRuns } from './connectedRuns/story';
import { failCronRun } from './cronRun/story';
import { stopPipeline } from './emergencyStop/story';
import { SITE_URL } from './ExternalServer';
import { failAfterApproval } from './failedRuns/story';
import { breakCronWorkflow } from './failingCron/story';
import type { SentSchedule } from './formSchedule/story';
import { holdApproval } from './heldApproval/story';
import {
  answers,
  approve,
  isEnded,
  launch,
  PIPELINE,
  requestOf,
} from './launch';
import { createOlderEnvironment } from './olderEnvironment/story';
import { createOrdersNamespace } from './ordersNamespace';
import { shareStepName } from './parallelSteps/story';
import { pauseTemplates } from './pausedTemplates/story';
import {
  createRefundsPipeline,
  createRequestPipeline,
  patchConfigMap,
  readExample,
  savePolicy,
  type Edit,
} from './pipelines';
import { LAST_BEFORE_OPA, usePolicies } from './policies/story';
import { watchPlans } from './priceBaseline/story';
import { approveProductionOnce } from './productionGate/story';
import { trackPullRequests } from './pullRequests/story';
import { startReadOnlyRuns } from './readOnlyConnection/story';
import { repairJobs } from './repairedJobs/story';
import { createRequests, failWebhook } from './requests';
import { sealWithOldKey } from './retiredKey/story';
import { drawSpotChecks } from './spotChecks/story';
import { approveStartOnce } from './startGate/story';
import { submitForms } from './submitForms';
import { watchTexts } from './textBaseline/story';
import { requestRerun } from './waitingRerun/story';
import { requestRetry } from './waitingRetry/story';
import { awaitScheduledRun } from './waitingSchedule/story';

const APPROVERS = 'group:default/approvers';
const PLATFORM = 'group:default/platform';
/** The upgrade test has as much time after the escalation. */
const ESCALATION_SECONDS = 780;

/** Creates the pipelines. Each is the example with a change. */
async function makePipelines(
  { petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const changes: Record<string, Edit[]> = {
    [PIPELINE]: [],
    broken: [['const done =', 'process.exit(3); const done =']],
    'short-lived': [
      ['  entrypoint:', '  ttlStrategy: { secondsAfterCompletion: 1 }\n$&'],
    ],
    endless: [
      ["const fs = require('fs');", 'return setInterval(() => {}, 1000);'],
      [
        '    - name: propose\n',
        '$&      retryStrategy: { limit: 9, retryPolicy: Always }\n',
      ],
    ],
    // The first attempt pays two refunds, and then it fails.
    'half-paid': [
      [
        'const done = actions.map(',
        'const { attempt } = JSON.parse(fs.readFileSync(`${process.env.AGENT_DIR}/in/request.json`)); process.exitCode = attempt === 1 ? 1 : 0; const done = actions.slice(0, attempt === 1 ? 2 : 9).map(',
      ],
    ],
    // Nothing speaks against it but its confidence.
    unsure: [
      ['amount: 900', 'amount: 90'],
      ['0.96, actions, questions', '0.9, actions'],
    ],
    // The names of its files have a meaning elsewhere.
    'own-files': [
      [
        '            {\n              name: evidence,',
        '            { name: manifest, path: /agent/out/app.yaml, archive: { none: {} } },\n            { name: audit-logs, path: /agent/out/audit.txt, archive: { none: {} } },\n$&',
      ],
      [
        'fs.mkdirSync(`${out}/evidence`);',
        "$& fs.writeFileSync(`${out}/app.yaml`, 'kind: Deployment'); fs.writeFileSync(`${out}/audit.txt`, 'I read 5 complaints.');",
      ],
    ],
  };
  for (const [name, edits] of Object.entries(changes))
    await createRefundsPipeline(petra, cluster, name, edits);
}

/** Each makes one workload. The key is its name, and says how it is in the end. */
const STORIES: Record<string, (people: People, name: string) => unknown> = {
  async 'approved-once'(people, name) {
    const approvers = [APPROVERS, PLATFORM];
    await launch(people, name, {
      approval: { approvers, requiredApprovals: 2, onTimeout: 'Hold' },
    });
    const edited = { 'T-2': { customer: 'Sam', amount: 40, currency: 'EUR' } };
    const selection = { excluded: ['T-3'], edited, answers };
    await people.adam.decide(name, { decision: 'approve', selection });
  },
  async 'run-again'(people, name) {
    const { adam, petra } = people;
    await launch(people, name, { approval: { onTimeout: 'Hold' } });
    await adam.decide(name, { decision: 'reject', comment: 'Too early' });
    const { controls } = await petra.until(name, isEnded);
    await petra.client.runAgain(refOf(name), {
      attempt: 1,
      specDigest: controls?.specDigest ?? '',
      changes: { objective: 'Refund the open complaints of this month.' },
    });
    await adam.until(name, now => now.attempt === 2 && isWaiting(now));
    await adam.decide(name, { decision: 'claim' });
  },
  async 'sent-back'(people, name) {
    const { adam } = people;
    await launch(people, name, { approval: { onTimeout: 'Hold' } });
    const comment = 'Only small refunds, please';
    await adam.decide(name, { decision: 'sendBack', comment });
    await adam.until(name, now => now.attempt === 2 && isWaiting(now));
  },
  async escalated(people, name) {
    await launch(people, name, {
      approval: {
        approvers: [PLATFORM],
        onTimeout: 'Escalate',
        escalateTo: [APPROVERS],
      },
      timeouts: { suspendGate: ESCALATION_SECONDS },
    });
  },
  async 'half-paid'(people, name) {
    const { adam, rita } = people;
    const hold = { approval: { onTimeout: 'Hold' } } as const;
    await launch(people, name, { ...hold, pipeline: { name: 'half-paid' } });
    await approve(people, name);
    const { controls } = await rita.until(name, isEnded);
    const specDigest = controls?.specDigest ?? '';
    await rita.client.runAgain(refOf(name), { attempt: 1, specDigest });
    await adam.until(name, now => now.attempt === 2 && isWaiting(now));
  },
  async unsure(people, name) {
    await launch(people, name, {
      pipeline: { name: 'unsure' },
      approval: { onTimeout: 'Hold' },
    });
    await people.adam.until(name, isWaiting);
  },
  async 'own-files'(people, name) {
    await launch(people, name, {
      pipeline: { name: 'own-files' },
      approval: { onTimeout: 'Hold' },
    });
    await people.adam.until(name, isWaiting);
  },
  async succeeded(people, name) {
    await launch(people, name);
    await approve(people, name);
  },
  async rejected(people, name) {
    await launch(people, name);
    await people.adam.decide(name, { decision: 'reject', comment: 'Too much' });
  },
  async expired(people, name) {
    await launch(people, name, { timeouts: { suspendGate: 30 } });
    await people.rita.until(name, isEnded);
  },
  async failed(people, name) {
    await launch(people, name, { pipeline: { name: 'broken' } });
    await approve(people, name);
  },
  async stopped(people, name) {
    const { rita } = people;
    await launch(people, name);
    await rita.until(name, isWaiting);
    await rita.client.stopRun(refOf(name), { attempt: 1, strategy: 'Stop' });
    await rita.until(name, isEnded);
  },
  /** The cluster deletes its Workflow. */
  async forgotten(people, name) {
    await launch(people, name, { pipeline: { name: 'short-lived' } });
    await approve(people, name);
  },
  async deleted(people, name) {
    await launch(people, name);
    const { uid } = await approve(people, name);
    await people.rita.client.deleteWorkload(refOf(name), uid);
  },
  async running(people, name) {
    await launch(people, name, { pipeline: { name: 'endless' } });
    await people.rita.until(name, ({ phase }) => phase === 'Running');
  },
};

/** A rejection in another story can flag the same refunds after Adam has approved them. The gate then asks him again. */
async function renewApproval({ adam }: People, name: string): Promise<void> {
  const [gate] = (await adam.until(name, isWaiting)).gateHistory;
  if (!gate?.outdated?.length) return;
  const selection = gate.decisions[0]?.selection;
  await adam.decide(name, { decision: 'approve', selection });
}

/** Has a report. Its Workflow has a short life, so it comes last. */
async function makeReport(people: People, shop: string): Promise<void> {
  await launch(people, 'report', {
    objective: 'List the products of the shop with their prices.',
    pipeline: { name: 'visual-analysis-template' },
    targetUrls: [`${shop}/harbor-goods/`],
    // Pictures are large.
    parameters: { max_pages: '2', max_captures: '0', min_captures: '0' },
    approval: { mode: 'Manual' },
  });
  await people.adam.decide('report', { decision: 'approve' });
  await people.adam.until('report', isEnded);
}

async function changePolicy({ petra }: People): Promise<void> {
  const text = readExample('policies/amount-limit.rego');
  const tests = readExample('policies/amount-limit_test.rego');
  for (const limit of [50, 30]) {
    const changed = text.replace('limit := 100', `limit := ${limit}`);
    await savePolicy(petra, PIPELINE, changed, tests);
  }
}

/** One schedule launches rarely, the other one never. */
async function makeSchedules({ rita }: People): Promise<void> {
  for (const [name, suspend] of Object.entries({ yearly: false, off: true }))
    await rita.client.createSchedule({
      launch: requestOf(name),
      timing: { schedule: '0 6 29 2 *', timeZone: 'Europe/Berlin', suspend },
    });
}

/** A template that waits for a person. */
async function askInTemplate(
  { rita, petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await createRequestPipeline(petra, cluster, 'approvals');
  await rita.untilTemplate('approval-one-person');
  const answer = await rita.ask('/scaffolder/v2/tasks', {
    templateRef: 'template:default/approval-one-person',
    values: { name: 'shop', size: 'small' },
  });
  if (!answer.ok) throw new Error(await answer.text());
  await petra.untilAsked('approvals');
}

/** Makes what needs the config of the first start: the cleanup, the key that is retired afterwards, and other platform values. */
export async function tellFirstStories(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await Promise.all([
    completeUntilRemoved(people, cluster),
    sealWithOldKey(people, cluster),
    createOlderEnvironment(people),
  ]);
}

/** Makes everything else that people can store. Returns the requests that the tests can't rebuild. */
export async function tellStories(
  people: People,
  cluster: EmbeddedApi,
  { appUrl, shop, version }: Record<'appUrl' | 'shop' | 'version', string>,
): Promise<{ sentSchedule: SentSchedule }> {
  await makePipelines(people, cluster);
  await createOrdersNamespace(people, cluster);
  await changePolicy(people);
  await makeSchedules(people);
  // No pipeline has this name.
  await runRefunds('missing', {}, { name: 'pending', cluster });
  await askInTemplate(people, cluster);
  await Promise.all([
    ...[
      createRequests,
      stopPipeline,
      useUpBudget,
      startBatches,
      drawSpotChecks,
      holdApproval,
      trackPullRequests,
      pauseTemplates,
      shareStepName,
      startConnectedRuns,
      approveProductionOnce,
      failAfterApproval,
      approveStartOnce,
      requestRetry,
      failCronRun,
      runWithOtherValues,
      breakCronWorkflow,
      startReadOnlyRuns,
      createArgoNamespace,
      repairJobs,
      awaitScheduledRun,
      ...(version === LAST_BEFORE_OPA ? [usePolicies] : []),
    ].map(tell => tell(people, cluster)),
    requestRerun(people, appUrl),
    ...Object.entries(STORIES).map(([name, tell]) => tell(people, name)),
  ]);
  const sentSchedule = await submitForms(people, appUrl);
  await renewApproval(people, 'approved-once');
  await people.adam.until(
    'escalated',
    ({ gateHistory }) => gateHistory[0]?.escalatedAt !== undefined,
    2 * ESCALATION_SECONDS,
  );
  await patchConfigMap(cluster, 'agent-workloads-environment', {
    allowed_hosts: [shop, SITE_URL].map(url => new URL(url).host).join(','),
  });
  await Promise.all([
    watchPlans(people),
    watchTexts(people),
    makeReport(people, shop),
  ]);
  await failWebhook(people);
  return { sentSchedule };
}
