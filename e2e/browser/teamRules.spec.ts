import {
  type AskedApproval,
  SPOT_CHECK_REASON_CODE,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect, type Page } from '@playwright/test';
import { hasEnded, isWaiting, Person, refOf } from '../Person';
import { approve, aRequester, ask, endOf, openGate, PORTAL } from './asking';
import { untilEntity } from './catalog';
import { freshName } from './freshName';
import { lose } from './lose';
import { open, test } from './portal';

const refund = (amount: number, id = 'a') => ({
  id,
  kind: 'refund',
  title: `Refund ${amount} EUR`,
  destructive: false,
  parameters: { amount, currency: 'EUR' },
});

const shell = (command: string) => ({
  id: 'a',
  kind: 'shell',
  title: 'Run a command',
  destructive: false,
  parameters: { command },
});

/** Rita asks in a pipeline of her own. The agent is not sure enough for the platform's policy. */
async function aPipeline() {
  const pipeline = freshName('refunds');
  const rita = await aRequester('pipeline.yaml', pipeline);
  const asks = (actions: object[], more = {}) =>
    ask(rita, {
      pipeline,
      actions,
      title: 'Refunds',
      confidence: 0.9,
      mode: 'PolicyThenManual',
      approvers: ['user:default/adam', 'user:default/petra'],
      ...more,
    });
  return { pipeline, rita, asks };
}

/** A rule counts for gates that open in a later second. */
async function afterThisSecond(): Promise<void> {
  const second = Math.floor(Date.now() / 1000);
  await expect
    .poll(() => Math.floor(Date.now() / 1000))
    .toBeGreaterThan(second);
}

const approveAs = (person: Person, id: string) =>
  person.decide(id, { decision: 'approve', onPage: true });

/** Whether a gate that a rule covers waits as a spot check. Otherwise the policy must have approved it. */
async function isSpotCheck(rita: Person, id: string): Promise<boolean> {
  const { gateHistory } = await rita.until(
    id,
    run =>
      hasEnded(run) ||
      run.gateHistory.some(
        ({ state, policy }) =>
          state === 'Waiting' && policy?.verdict === 'review',
      ),
  );
  const reasons = gateHistory[0]?.policy?.reasons ?? [];
  if (reasons.some(({ code }) => code === SPOT_CHECK_REASON_CODE)) return true;
  expect(gateHistory[0]?.state, JSON.stringify(reasons)).toBe('Approved');
  expect(await endOf(rita, id)).toMatchObject({ by: ['policy'] });
  return false;
}

/** One gate in ten is a spot check, so this asks again after one. */
async function expectAutoApproval(
  rita: Person,
  launch: () => Promise<AskedApproval>,
): Promise<void> {
  await afterThisSecond();
  let { id } = await launch();
  while (await isSpotCheck(rita, id)) {
    await approveAs(await Person.signIn(PORTAL, 'adam'), id);
    ({ id } = await launch());
  }
}

const click = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).click();

test('three clicks from the gate let a small refund pass alone', async ({
  petra,
}) => {
  const { rita, asks } = await aPipeline();
  const first = await asks([refund(12)]);
  await approveAs(await Person.signIn(PORTAL, 'adam'), first.id);
  await endOf(rita, first.id);
  const large = await asks([refund(900)]);
  await approveAs(await Person.signIn(PORTAL, 'adam'), large.id);
  await endOf(rita, large.id);

  await openGate(petra, (await asks([refund(13)])).url);
  await petra.getByText('Rules and details').click();
  await expect(petra.getByText(/if the confidence is below/)).toBeVisible();
  await petra.getByRole('link', { name: 'Open the policy' }).click();
  await click(petra, 'Amount limit');
  await expect(
    petra.getByText(/1 of the last 2 gates would need approval/),
  ).toBeVisible();
  await click(petra, 'Save');
  await expect(petra.getByText('Active', { exact: true })).toBeVisible();

  await expectAutoApproval(rita, () => asks([refund(14)]));
});

const CHECKED_RULE = `package agent_workloads.gate

decision := {"verdict": "allow"}

pass_alone["all"] := {"spotChecks": true, "actions": [action.id | some action in input.actions]}
`;

/** The platform lets rules approve 50 actions a day in one pipeline, so this starts over in another one. */
async function untilSpotCheck(
  petra: Page,
): Promise<{ rita: Person; check: AskedApproval }> {
  const { pipeline, rita, asks } = await aPipeline();
  await untilEntity(
    petra,
    `embedded.agent-workloads-demo.${pipeline}`,
    pipeline,
  );
  await petra.getByRole('link', { name: 'Policy', exact: true }).click();
  await click(petra, 'Amount limit');
  for (const [name, text] of [
    ['Policy of this pipeline', CHECKED_RULE],
    ['Tests', 'package agent_workloads.gate_test'],
  ] as const) {
    await petra.getByRole('textbox', { name }).press('ControlOrMeta+a');
    await petra.keyboard.insertText(text);
  }
  await click(petra, 'Save');
  await expect(petra.getByText('No spot checks yet.')).toBeVisible();
  await afterThisSecond();
  for (let gates = 0; gates < 50; gates += 1) {
    const check = await asks([refund(1)]);
    if (await isSpotCheck(rita, check.id)) return { rita, check };
  }
  return untilSpotCheck(petra);
}

test('a rule sends some gates to people, and its page says how they went', async ({
  adam,
  petra,
}) => {
  // It takes ten gates on average, but can take a hundred.
  test.slow();
  const { rita, check } = await untilSpotCheck(petra);
  await openGate(adam, check.url);
  await expect(adam.getByText(/^Spot check: a rule would have/)).toBeVisible();
  await adam.getByRole('textbox', { name: /Comment/ }).fill('Not this one');
  await click(adam, 'Reject');
  await endOf(rita, check.id);
  const policyPage = new URL(petra.url()).pathname;
  await expect(async () => {
    await open(petra, policyPage);
    await expect(
      petra.getByText(/Last spot check: people rejected 1 of 1 action/),
    ).toBeVisible({ timeout: 10_000 });
  }).toPass();
  await expect(petra.getByRole('link', { name: check.id })).toBeVisible();
});

test('a person makes a rule for one command, within what people approved', async ({
  petra,
}) => {
  const { rita, asks } = await aPipeline();
  const other = await asks([shell('git push')]);
  await approveAs(await Person.signIn(PORTAL, 'adam'), other.id);
  await endOf(rita, other.id);
  await openGate(petra, (await asks([shell('npm test')])).url);
  await approve(petra);
  await petra
    .getByRole('button', { name: /^Auto-approve actions like this/ })
    .click();
  const form = petra.getByRole('dialog');
  const save = form.getByRole('button', { name: 'Add auto-approval rule' });
  await expect(form.getByRole('checkbox', { name: /npm test/ })).toBeChecked();
  await expect(
    form.getByRole('checkbox', { name: /git push/ }),
  ).not.toBeChecked();

  const command = form.getByRole('checkbox', { name: 'command', exact: true });
  await command.uncheck();
  await expect(form.getByText(/could approve anything/)).toBeVisible();
  await command.check();
  const limit = form.getByRole('textbox', { name: 'Daily limit (actions)' });
  await expect(limit).toHaveValue('1');
  await limit.fill('2');
  await expect(
    form.getByText(/approved at most 1 action on one day/),
  ).toBeVisible();
  await expect(save).toBeDisabled();
  await limit.fill('1');
  await expect(form.getByText(/Would have approved 1 action\./)).toBeVisible();
  await lose(
    petra,
    () => save.click(),
    petra.getByText('The rule was added to the policy.'),
  );

  await afterThisSecond();
  await rita.until((await asks([shell('git push')])).id, isWaiting);
  await expectAutoApproval(rita, () => asks([shell('npm test')]));
});

test('an approver asks for an offered rule, and it counts after its own gate', async ({
  adam,
  petra,
}) => {
  const { rita, asks } = await aPipeline();
  const people = await Promise.all(
    ['adam', 'petra'].map(name => Person.signIn(PORTAL, name)),
  );
  await Promise.all(
    people.flatMap((person, place) =>
      [10, 20, 30, 40, 50, 60].map(async amount => {
        const { id } = await asks([refund(amount + place)]);
        await approveAs(person, id);
        await endOf(rita, id);
      }),
    ),
  );
  await openGate(adam, (await asks([refund(25)])).url);
  await approve(adam);
  await expect(
    adam.getByText(/People approved all 12 “refund” actions/),
  ).toBeVisible();
  await click(adam, 'Review suggested rule');
  const limit = adam.getByRole('textbox', { name: 'Amount limit (EUR)' });
  await expect(limit).toHaveValue('60');
  await limit.fill('50,00');
  await expect(adam.getByText(/Would have approved 10 actions/)).toBeVisible();
  await click(adam, 'Request this rule');
  const link = adam.getByRole('link', { name: 'Open the request' });
  await openGate(petra, PORTAL + (await link.getAttribute('href')));
  await expect(petra.getByText('pass_alone').first()).toBeVisible();
  await approve(petra);
  const outcome = petra.getByRole('region', { name: 'Outputs' });
  await expect(outcome.getByText('Completed', { exact: true })).toBeVisible();

  await expectAutoApproval(rita, () => asks([refund(50)]));
  const large = await asks([refund(50.01)]);
  const { gateHistory } = await rita.until(
    large.id,
    run => isWaiting(run) && run.gateHistory[0]?.policy !== undefined,
  );
  expect(gateHistory[0]?.policy?.verdict).toBe('review');
  expect(JSON.stringify(gateHistory[0]?.policy)).not.toContain(
    SPOT_CHECK_REASON_CODE,
  );
});

test('sixty actions fit on one screen, and allowed ones do not wait', async ({
  adam,
}) => {
  const { pipeline, rita, asks } = await aPipeline();
  // Without a policy of its pipeline, nothing in a request is auto-approved.
  const { client } = await Person.signIn(PORTAL, 'petra');
  const { version } = await client.getPolicy(refOf(pipeline));
  const text = `package agent_workloads.gate
decision := {"verdict": "allow"} if input.requester == "user:default/rita"`;
  await client.putPolicy(refOf(pipeline), { text, tests: '', version });
  const reads = Array.from({ length: 4 }, (_, place) => ({
    id: `read-${place}`,
    title: 'Read Rita',
    independent: true,
    use: 'catalog:get-catalog-entity',
    parameters: { kind: 'User', name: 'rita' },
  }));
  const small = Array.from({ length: 51 }, (_, place) =>
    refund(10, `small-${place}`),
  );
  const unsure = Array.from({ length: 5 }, (_, place) => ({
    ...refund(900, `large-${place}`),
    confidence: 0.7,
  }));
  const { id, url } = await asks([...reads, ...small, ...unsure], {
    confidence: 0.99,
  });
  await adam.setViewportSize({ width: 1440, height: 900 });
  await openGate(adam, url);
  await expect(
    adam.getByText('4 auto-approved actions have completed. 5 need approval.'),
  ).toBeVisible();
  const folded = adam.getByText(/^55 allowed by policy/);
  await expect(folded).toContainText('510.00 EUR');
  const section = await adam.getByRole('region', { name: /60/ }).boundingBox();
  expect(section?.height).toBeLessThan(800);
  await expect(adam.getByText(/don’t undo what has already run/)).toBeVisible();

  await adam.getByRole('textbox', { name: /Comment/ }).fill('Too much');
  await click(adam, 'Reject');
  const answer = await endOf(rita, id);
  expect(answer).toMatchObject({ state: 'Rejected', actions: [] });
  expect(answer.early).toHaveLength(4);
});
