import {
  ANNOTATIONS,
  type Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isWaiting, refOf, type People, type Person } from '../Person';
import { readAnswers } from './answers';
import { describeArgoNamespace } from './argoNamespace/describeArgoNamespace';
import { describeBatches } from './batches/describeBatches';
import { describeBudget } from './budget/describeBudget';
import { describeChangedValues } from './changedValues/describeChangedValues';
import { describeCleanedUp } from './cleanedUp/describeCleanedUp';
import { describeConnectedRuns } from './connectedRuns/describeConnectedRuns';
import { describeCronRun } from './cronRun/describeCronRun';
import { describeRoles } from './describeRoles';
import { describeSearch } from './describeSearch';
import { describeEmergencyStop } from './emergencyStop/describeEmergencyStop';
import { expectSameAnswers } from './expectSameAnswers';
import { describeFailedRuns } from './failedRuns/describeFailedRuns';
import { describeFailingCron } from './failingCron/describeFailingCron';
import { describeFormSchedule } from './formSchedule/describeFormSchedule';
import { describeGeneratedPipeline } from './generatedPipeline/describeGeneratedPipeline';
import { describeHeldApproval } from './heldApproval/describeHeldApproval';
import { approveUntilEnded, isEnded, launch, PIPELINE, runNow } from './launch';
import { describeOlderEnvironment } from './olderEnvironment/describeOlderEnvironment';
import { describeParallelSteps } from './parallelSteps/describeParallelSteps';
import { describePausedTemplates } from './pausedTemplates/describePausedTemplates';
import { confirmPolicy } from './pipelines';
import { describeHeldPolicies } from './policies/describeHeldPolicies';
import { describePolicies } from './policies/describePolicies';
import { LAST_BEFORE_OPA } from './policies/story';
import { describePriceBaseline } from './priceBaseline/describePriceBaseline';
import { UPGRADED_RELEASES } from './product';
import { describeProductionGate } from './productionGate/describeProductionGate';
import { describePullRequests } from './pullRequests/describePullRequests';
import { readLog } from './readLog';
import { describeReadOnlyConnection } from './readOnlyConnection/describeReadOnlyConnection';
import { refreshGroups } from './refreshGroups';
import {
  BEFORE_0_3,
  BEFORE_0_4,
  FIRST,
  UP_TO_0_4,
  UP_TO_0_5,
  UP_TO_0_6,
  UP_TO_0_7,
  WITHOUT_REQUESTS,
  WITHOUT_STOPS,
  WITHOUT_STORED_DEFAULTS,
} from './releases';
import { describeRepairedJobs } from './repairedJobs/describeRepairedJobs';
import {
  requestRefunds,
  RULE_PIPELINE,
  submitRequest,
  waitForApproval,
} from './requests';
import { describeRetiredKey } from './retiredKey/describeRetiredKey';
import { describeSpotChecks } from './spotChecks/describeSpotChecks';
import { describeStartGate } from './startGate/describeStartGate';
import { startOnRecording, type Product } from './startOnRecording';
import { describeTextBaseline } from './textBaseline/describeTextBaseline';
import { describeWaitingRerun } from './waitingRerun/describeWaitingRerun';
import { describeWaitingRetry } from './waitingRetry/describeWaitingRetry';
import { describeWaitingSchedule } from './waitingSchedule/describeWaitingSchedule';

const RECORDINGS = UPGRADED_RELEASES.map(release => `${release}.tar.br`);
const FIRST_ONLY = { excluded: ['T-2', 'T-3', 'T-4', 'T-5'] };
const answers = { voucher: false };
/** What people decide in the stories that only later recordings have. */
const SELECTIONS: Record<string, Selection> = {
  // The step died, so nobody knows whether it paid more than it reported.
  'half-paid': { included: ['T-3', 'T-4', 'T-5'], answers },
  'own-files': { ...FIRST_ONLY, answers },
  unsure: FIRST_ONLY,
};

interface Task {
  id: string;
  spec: { templateInfo: { entityRef: string } };
}

/** What the last step says that it paid. */
async function paidIn(person: Person, name: string, attempt: number) {
  const log = await readLog(person, refOf(name), 'pay', attempt);
  return log.match(/(?<=^Paid ).*/gm);
}

describe.each(RECORDINGS)('the data of %s', file => {
  let product: Product;
  beforeAll(async () => {
    product = await startOnRecording(file);
    await refreshGroups(product.people);
  });
  afterAll(() => product?.stop());

  it('shows all that it showed then', async () => {
    const { people, recorded } = product;
    expectSameAnswers(file, recorded.answers, await readAnswers(people));
  });

  it('refuses to update the environment while its runs have no pinned images', async () => {
    const { cluster, namespace } = refOf('approved-once');
    const { updateRefusal } = await product.people.petra.client.getEnvironment({
      cluster,
      namespace,
    });
    expect(updateRefusal).toMatch(/^The runs .*approved-once.* are unfinished/);
  });

  // Runs first, so that Petra's only open request in the later tests is that of the template.
  if (!WITHOUT_REQUESTS.includes(file))
    it('the second of two approvals runs a template with the values that the first approver saw', async () => {
      const { petra, rita } = product.people;
      const values = {
        tier: 'production',
        size: 'small',
        ...(file !== WITHOUT_STORED_DEFAULTS && { backups: true }),
      };
      const id = await submitRequest(rita, 'one-of-two');
      await petra.decide(id, { decision: 'approve' });
      const { by, actions } = await waitForApproval(
        rita,
        id,
        approval => approval.isEnded,
      );
      expect(by).toEqual(['user:default/adam', 'user:default/petra']);
      expect(actions[0]?.result).toMatchObject({ state: 'done' });
      expect(actions[0]?.parameters?.values).toEqual(values);
      const task = await petra.ask(
        `/scaffolder/v2/tasks/${actions[0]?.result?.task}`,
      );
      expect((await task.json()).spec.parameters).toEqual(values);
    });

  describeHeldPolicies(file, () => product.people);

  // The tests from here to the last two use separate workloads, and mostly wait.
  it.concurrent.each<[string, keyof People, Selection | undefined, string[]]>([
    [
      'approved-once',
      'petra',
      undefined,
      [
        '20 EUR and a voucher to Noor for T-1',
        '40 EUR and a voucher to Sam for T-2',
        '12 EUR and a voucher to Lee for T-4',
        '60 EUR and a voucher to Ada for T-5',
      ],
    ],
    [
      'run-again',
      'adam',
      { excluded: ['T-1', 'T-2', 'T-3'] },
      ['12 EUR to Lee for T-4', '60 EUR to Ada for T-5'],
    ],
    [
      'sent-back',
      'adam',
      { excluded: ['T-5'] },
      [
        '20 EUR to Noor for T-1',
        '45.5 EUR to Sam for T-2',
        '12 EUR to Lee for T-4',
      ],
    ],
    [
      'escalated',
      'adam',
      { excluded: ['T-1', 'T-2', 'T-3', 'T-4'] },
      ['60 EUR to Ada for T-5'],
    ],
  ])('%s: %s approves, and only that runs', async (name, who, own, paid) => {
    const person = product.people[who];
    const { gateHistory, attempt } = await person.until(name, isWaiting);
    const given = gateHistory[0]?.decisions[0]?.selection;
    const selection = own ? { ...own, answers: { voucher: false } } : given;
    const { state, message } = await approveUntilEnded(person, name, selection);
    expect(state, message).toBe('Completed');
    expect(await paidIn(person, name, attempt)).toEqual(paid);
  });

  if (file !== FIRST) {
    it.concurrent.each<[string, string[]]>([
      // The first attempt paid T-1 and T-2.
      [
        'half-paid',
        [
          '900 EUR to Kim for T-3',
          '12 EUR to Lee for T-4',
          '60 EUR to Ada for T-5',
        ],
      ],
      ['unsure', ['20 EUR to Noor for T-1']],
      ['own-files', ['20 EUR to Noor for T-1']],
    ])('%s: the gate still waits, and adam approves', async (name, paid) => {
      const { adam } = product.people;
      const { attempt } = await adam.until(name, isWaiting);
      const selection = SELECTIONS[name];
      const { state, message } = await approveUntilEnded(adam, name, selection);
      expect(state, message).toBe('Completed');
      expect(await paidIn(adam, name, attempt)).toEqual(paid);
    });

    it.concurrent(
      'a template that waited for a person goes on with Retry',
      async context => {
        const { petra, rita } = product.people;
        const name = await petra.untilAsked('approvals');
        await petra.decide(name, { decision: 'approve' });
        await petra.until(name, isEnded);
        const own = '/scaffolder/v2/tasks?createdBy=user:default/rita';
        const { tasks }: { tasks: Task[] } = await (await rita.ask(own)).json();
        const id = tasks.find(({ spec }) =>
          spec.templateInfo.entityRef.endsWith('/approval-one-person'),
        )?.id;
        const retried = await rita.ask(`/scaffolder/v2/tasks/${id}/retry`, {});
        expect(retried.status, await retried.text()).toBe(201);
        const statusOf = async () =>
          (await (await rita.ask(`/scaffolder/v2/tasks/${id}`)).json()).status;
        await context.expect
          .poll(statusOf, { timeout: 60_000, interval: 500 })
          .toBe('completed');
      },
    );
  }

  if (!WITHOUT_REQUESTS.includes(file)) {
    const webhooksOf = (id: string) =>
      product.server.events.filter(({ data }) => data.id === id);

    it.concurrent(
      'a waiting request is approved, runs its template and calls its webhook',
      async context => {
        const { adam, rita } = product.people;
        const id = await submitRequest(rita, 'waiting');
        // The repeated call must have found the recorded request.
        expect(Object.keys(product.recorded.answers)).toContainEqual(
          expect.stringContaining(id),
        );
        await adam.decide(id, { decision: 'approve' });
        await context.expect
          .poll(() => webhooksOf(id), { timeout: 120_000 })
          .toMatchObject([
            { type: 'approval.decided', data: { state: 'Approved' } },
            {
              type: 'approval.done',
              data: {
                actions: [{ id: 'database', result: { state: 'done' } }],
              },
            },
          ]);
      },
    );

    it.concurrent(
      'an action in progress finishes in its task, and the next one waits for Continue',
      async () => {
        const { adam, rita } = product.people;
        const id = await submitRequest(rita, 'in-progress');
        const { actions: before } = await rita.client.getApproval(id);
        expect(before[0]?.result).toMatchObject({
          state: 'running',
          task: expect.any(String),
        });

        product.server.finishesDownloads = true;
        // The approver's credentials were only in the memory of the old backend.
        await waitForApproval(
          rita,
          id,
          ({ actions }) => actions[1]?.result?.state === 'waiting',
        );
        const { gateHistory } = await adam.client.getWorkload(refOf(id));
        await adam.client.continueActions(
          refOf(id),
          gateHistory[0]?.nodeId ?? '',
        );
        const { actions } = await waitForApproval(
          rita,
          id,
          approval => approval.isEnded,
        );
        expect(actions.map(({ result }) => result)).toMatchObject([
          { state: 'done', task: before[0]?.result?.task },
          { state: 'done', by: 'user:default/adam' },
        ]);
      },
    );

    it.concurrent('a pending webhook is delivered', async () => {
      const { rita } = product.people;
      const id = await submitRequest(rita, 'pending-webhook');
      await waitForApproval(
        rita,
        id,
        ({ state, webhookProblem }) => state === 'Approved' && !webhookProblem,
      );
      expect(webhooksOf(id)).toMatchObject([
        {
          type: 'approval.decided',
          data: { comment: 'Nobody reads them', actions: [{ id: 'logs' }] },
        },
      ]);
    });

    it.concurrent(
      'a team rule auto-approves only the rest of its daily limit',
      async () => {
        const { people } = product;
        const { frame } = await people.petra.client.getRules(
          refOf(RULE_PIPELINE),
        );
        expect(frame?.today).toEqual({
          actions: 5,
          sums: [{ value: '430', currency: 'EUR' }],
        });
        expect(await requestRefunds(people, [70])).toMatchObject({
          state: 'Approved',
          by: ['policy'],
        });
        expect(await requestRefunds(people, [1])).toMatchObject({
          state: 'Waiting',
        });
      },
    );
  }

  const getPeople = () => product.people;
  describeSearch(file, getPeople);
  if (!WITHOUT_STOPS.includes(file)) {
    describeEmergencyStop(getPeople);
    describeBudget(getPeople);
    describeBatches(getPeople);
    describeSpotChecks(getPeople);
  }
  if (!BEFORE_0_3.includes(file)) {
    describeHeldApproval(getPeople);
    describeParallelSteps(getPeople);
    describePausedTemplates(getPeople);
    describePriceBaseline(() => product);
    describePullRequests(() => product);
  }
  if (!BEFORE_0_4.includes(file)) {
    describeTextBaseline(() => product);
    describeConnectedRuns(getPeople);
    describeFormSchedule(() => product);
    describeGeneratedPipeline(getPeople);
  }
  if (!UP_TO_0_4.includes(file)) {
    describeProductionGate(getPeople);
    describeFailedRuns(() => product);
    describeCleanedUp(() => product);
    describeRetiredKey(getPeople);
  }
  if (!UP_TO_0_5.includes(file)) {
    describeStartGate(getPeople);
    describeWaitingRetry(getPeople);
    describeCronRun(getPeople);
    describeOlderEnvironment(() => product);
  }
  if (!UP_TO_0_6.includes(file)) {
    describeWaitingRerun(() => product);
    describeChangedValues(getPeople);
    describeFailingCron(file, () => product);
    describeReadOnlyConnection(() => product);
    describeArgoNamespace(getPeople);
  }
  if (!UP_TO_0_7.includes(file)) {
    describeRepairedJobs(() => product);
    describeWaitingSchedule(getPeople);
  }
  if (file.startsWith(LAST_BEFORE_OPA)) describePolicies(getPeople);

  it.concurrent(
    'a run that was interrupted goes on until somebody stops it',
    async () => {
      const { rita } = product.people;
      await rita.client.stopRun(refOf('running'), {
        attempt: 1,
        strategy: 'Stop',
      });
      const { message } = await rita.until('running', isEnded);
      expect(message).toBe('Stopped by user:default/rita');
    },
  );

  // Runs late, because it changes the pipeline of the other tests.
  it("a schedule follows its pipeline's new defaults only if it did in its release", async () => {
    const { rita } = product.people;
    const defaults = { mode: 'Manual', onTimeout: 'Hold', threshold: '0.50' };
    const annotations = {
      [ANNOTATIONS.title]: 'Changed',
      [ANNOTATIONS.approvalDefaults]: JSON.stringify(defaults),
    };
    await product.cluster.patch(
      `/apis/argoproj.io/v1alpha1/namespaces/agent-workloads-demo/workflowtemplates/${PIPELINE}`,
      { metadata: { annotations } },
    );
    await expect
      .poll(async () => (await rita.client.listPipelines()).items, {
        timeout: 60_000,
      })
      .toContainEqual(expect.objectContaining({ title: 'Changed' }));

    const run = await runNow(rita, 'yearly');
    const { gateHistory } = await rita.until(run, isWaiting);
    expect(gateHistory[0]?.terms).toMatchObject({
      ...(UP_TO_0_4.includes(file)
        ? { mode: 'PolicyThenManual', onTimeout: 'Reject' }
        : { mode: 'Manual', onTimeout: 'Hold' }),
      threshold: '0.95',
      requester: 'user:default/rita',
    });
  });

  // Runs late, because the confirmation changes the verdicts at the gates of the other tests.
  if (BEFORE_0_3.includes(file))
    it('the example policy is no longer held once its owner confirms it', async () => {
      const { rita, petra } = product.people;
      await confirmPolicy(petra, PIPELINE);
      await launch(product.people, 'after-confirmation');
      const { gateHistory } = await rita.until('after-confirmation', isWaiting);
      const codes = gateHistory[0]?.policy?.reasons?.map(({ code }) => code);
      expect(codes).toContain('amount');
      expect(codes).not.toContain('policy-unconfirmed');
    });

  it('no record looks forged', async () => {
    const { client } = product.people.adam;
    const { items } = await client.listWorkloads({ limit: 100 });
    for (const { cluster, namespace, name } of items) {
      const { conditions } = await client.getWorkload({
        cluster,
        namespace,
        name,
      });
      const types = conditions.map(({ type }) => type);
      expect.soft(types, name).not.toContain('GateTampered');
    }
  });
});

// In this file, because only one product at a time can have the ports of the recordings.
describeRoles();
