import { expect, type Page } from '@playwright/test';
import { isWaiting, Person } from '../Person';
import { approve, aRequester, ask, endOf, openGate, PORTAL } from './asking';
import { untilEntity } from './catalog';
import { freshName } from './freshName';
import { test } from './portal';

const refund = (amount: number, id = 'a') => ({
  ...{ id, title: `Refund ${amount} EUR`, destructive: false },
  parameters: { amount, currency: 'EUR' },
});

/** Rita asks in a pipeline of her own. The agent is not sure enough for the platform's policy. */
async function aPipeline() {
  const pipeline = freshName('refunds');
  const rita = await aRequester('pipeline.yaml', pipeline);
  const asks = (actions: object[], more = {}) =>
    ask(rita, {
      ...{ pipeline, actions, title: 'Refunds', confidence: 0.9 },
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

const click = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).click();

test('three clicks from the gate let a small refund pass alone', async ({
  petra,
}) => {
  const { pipeline, rita, asks } = await aPipeline();
  await untilEntity(
    petra,
    `embedded.agent-workloads-demo.${pipeline}`,
    pipeline,
  );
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
    petra.getByText(/1 of the last 2 gates would still need approval/),
  ).toBeVisible();
  await click(petra, 'Save');
  await expect(petra.getByText('Active', { exact: true })).toBeVisible();

  await afterThisSecond();
  const { id } = await asks([refund(14)]);
  expect(await endOf(rita, id)).toMatchObject({
    state: 'Approved',
    by: ['policy'],
  });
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
    adam.getByText(/All 12 “Refund …” actions up to 60.00 EUR/),
  ).toBeVisible();
  await click(adam, 'Request this rule');
  const link = adam.getByRole('link', { name: 'Open the request' });
  await openGate(petra, PORTAL + (await link.getAttribute('href')));
  await expect(petra.getByText('pass_alone').first()).toBeVisible();
  await approve(petra);
  const outcome = petra.getByRole('region', { name: 'What was done' });
  await expect(outcome.getByText('Done', { exact: true })).toBeVisible();

  await afterThisSecond();
  const [small, large] = [
    await asks([refund(60)]),
    await asks([refund(60.01)]),
  ];
  expect(await endOf(rita, small.id)).toMatchObject({
    state: 'Approved',
    by: ['policy'],
  });
  await rita.until(large.id, isWaiting);
});

test('sixty actions fit on one screen, and allowed ones do not wait', async ({
  adam,
}) => {
  const { rita, asks } = await aPipeline();
  const reads = Array.from({ length: 4 }, (_, place) => ({
    ...{ id: `read-${place}`, title: 'Read Rita', independent: true },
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
    adam.getByText('4 auto-approved actions are done. 5 need approval.'),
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
