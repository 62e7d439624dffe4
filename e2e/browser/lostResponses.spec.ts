import { expect, type Locator, type Page } from '@playwright/test';
import { hasEnded, isWaiting, Person } from '../Person';
import {
  applyLaunchableRefunds,
  approve as approveGate,
  aRequester,
  ask,
  openGate,
  PORTAL,
  read,
} from './asking';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';
import { API, FALSE_CLAIM, lose } from './lose';
import { open, step, test } from './portal';
import { choose, pick } from './templates';

const DEMO = 'embedded/agent-workloads-demo';
const CRON_WORKFLOWS =
  '/apis/argoproj.io/v1alpha1/namespaces/team-platform/cronworkflows';

const button = (parent: Page | Locator, name: string) =>
  parent.getByRole('button', { name, exact: true });

/** Selects an action, and confirms it in its dialog. */
async function confirm(parent: Page | Locator, name: string, label = name) {
  const page = 'page' in parent ? parent.page() : parent;
  await button(parent, name).first().click();
  await button(page.getByRole('dialog'), label).click();
}

test('a page says what became of a write whose response was lost @exhaustive', async ({
  rita,
  adam,
  petra,
}) => {
  test.slow();
  const pipeline = await applyLaunchableRefunds();
  const { client } = await Person.signIn(PORTAL, 'petra');
  const fillForm = async (query = '') => {
    await open(rita, `/agent-workloads/launch${query}`);
    await pick(rita, /^Pipeline/, pipeline);
    await rita.getByRole('textbox', { name: /^Objective/ }).fill(pipeline);
  };

  await test.step('a run', async () => {
    await fillForm();
    await lose(
      rita,
      () => button(rita, 'Launch').click(),
      step(rita, 'Approval Waiting'),
    );
    await lose(
      rita,
      () => button(rita, 'Remind approvers').click(),
      rita.getByText(/^Reminder sent/),
    );
    await lose(
      rita,
      () => confirm(rita, 'Stop'),
      rita.getByText('Stopped', { exact: true }),
    );
    await lose(
      rita,
      () => confirm(rita, 'Run again'),
      step(rita, 'Approval Waiting'),
    );
    const { items } = await client.listWorkloads({ pipeline });
    expect(items).toMatchObject([{ attempt: 2 }]);
    await lose(
      rita,
      async () => {
        await button(rita, 'More actions').click();
        await rita.getByRole('menuitem', { name: /^Delete/ }).click();
        await button(rita.getByRole('dialog'), 'Delete').click();
      },
      rita.getByText('in History'),
    );
  });

  await test.step('a schedule', async () => {
    await fillForm('?repeat=true');
    await lose(
      rita,
      () => button(rita, 'Create schedule').click(),
      button(rita, 'Edit timing'),
    );
    const schedule = new URL(rita.url()).pathname;
    await lose(
      rita,
      () => confirm(rita, 'Suspend'),
      rita.getByText('The schedule is suspended.'),
    );
    await lose(
      rita,
      () => confirm(rita, 'Run now'),
      step(rita, 'Approval Waiting'),
    );
    await confirm(rita, 'Stop');
    await expect(
      rita.getByText('Stopped', { exact: true }).first(),
    ).toBeVisible();
    await open(rita, schedule);
    await lose(
      rita,
      () => confirm(rita, 'Delete'),
      rita.getByRole('tab', { name: 'Jobs' }),
    );
  });

  await test.step('a policy', async () => {
    await open(petra, `/agent-workloads/pipelines/${DEMO}/${pipeline}/policy`);
    await button(petra, 'Amount limit').click();
    await lose(
      petra,
      () => button(petra, 'Save').click(),
      petra.getByText('Saved. Waiting and new gates use this policy.'),
    );
  });

  await test.step('an emergency stop', async () => {
    await open(petra, '/agent-workloads');
    await button(petra, 'Emergency stop').click();
    const dialog = petra.getByRole('dialog');
    await dialog.getByLabel('One pipeline').check();
    await dialog.getByRole('textbox', { name: 'Pipeline' }).fill(pipeline);
    await petra.getByRole('option', { name: pipeline }).click();
    await dialog.getByLabel('Reason').fill('It pays twice');
    const banner = petra.getByRole('region', { name: pipeline });
    try {
      await lose(
        petra,
        () => button(dialog, 'Stop pipeline').click(),
        banner.getByText(/It pays twice/),
      );
      await lose(
        petra,
        () => confirm(banner, 'Release'),
        banner.getByText(/Nothing was restarted|released/),
      );
    } finally {
      // After a failure, the banner must not stay on the lists of other journeys.
      const { items } = await client.listEmergencyStops();
      const own = items.find(({ scope }) => scope.pipeline === pipeline);
      if (own) await client.releaseEmergencyStop(own.id);
    }
  });

  await test.step('a retry', async () => {
    await open(rita, '/agent-workloads/launch');
    await pick(rita, /^Pipeline/, 'Publish the sales report');
    await choose(rita, /^fail-first-try/i, 'true');
    await button(rita, 'Launch').click();
    const failure = rita.getByRole('region', { name: 'publish failed' });
    await expect(failure).toBeVisible();
    await lose(
      rita,
      () => confirm(failure, 'Retry'),
      step(rita, 'publish Completed'),
    );
  });

  await test.step('a CronWorkflow', async () => {
    const cluster = new EmbeddedApi();
    const name = freshName('backup');
    await cluster.create(CRON_WORKFLOWS, {
      ...read('../../examples/connected/nightly-backup.yaml'),
      metadata: { name },
    });
    try {
      const ref = { cluster: 'embedded', namespace: 'team-platform', name };
      await expect(() =>
        client.getJob({ ...ref, kind: 'CronWorkflow' }),
      ).toPass();
      await open(
        petra,
        `/agent-workloads/cron-workflows/embedded/team-platform/${name}`,
      );
      await lose(
        petra,
        () => confirm(petra, 'Suspend'),
        button(petra, 'Resume'),
      );
      const job = new URL(petra.url()).pathname;
      await lose(petra, () => confirm(petra, 'Run now'), step(petra, 'dump'));

      await open(petra, job);
      await button(petra, 'Run now').first().click();
      const dialog = petra.getByRole('dialog');
      await dialog.getByLabel('Other past times').check();
      await dialog.getByLabel('From').fill('2026-01-05');
      await dialog.getByLabel('To (optional)').fill('2026-01-14');
      await expect(dialog.getByText(/^10 of 10 selected/)).toBeVisible();
      await lose(
        petra,
        () => button(dialog, 'Start backfill').click(),
        petra.getByText('Backfill in progress'),
      );
      await lose(
        petra,
        () => confirm(petra, 'Stop backfill'),
        petra.getByText(/^Backfill (is stopping|stopped)/),
      );
    } finally {
      await cluster.delete(`${CRON_WORKFLOWS}/${name}`);
    }
  });

  await test.step('a batch', async () => {
    await open(rita, '/catalog/default/component/design-tokens');
    await rita.getByRole('link', { name: 'Change with an agent' }).click();
    await rita
      .getByRole('textbox', { name: /^Objective/ })
      .fill(freshName('change'));
    await pick(rita, 'System', 'online-shop');
    await button(rita, 'Add 2').click();
    await lose(
      rita,
      () => button(rita, 'Try one first').click(),
      button(rita, 'Not launched 2'),
    );
    await lose(
      rita,
      () => button(rita, 'Launch the rest').click(),
      button(rita, 'Stop the rest'),
    );
    await lose(
      rita,
      () => confirm(rita, 'Stop the rest'),
      rita.getByRole('button', { name: /^Stopped \d/ }),
    );
  });

  const requests = freshName('requests');
  const requester = await aRequester('pipeline.yaml', requests);
  const comment = adam.getByRole('textbox', { name: 'Comment' });
  const approve = adam.getByRole('button', { name: /^Approve/ });
  const request = async () => {
    const title = freshName('refund');
    const asked = await ask(requester, {
      title,
      pipeline: requests,
      approvers: ['user:default/adam'],
      actions: [{ id: 'a', title: 'Refund', destructive: false }],
    });
    await requester.until(asked.id, isWaiting);
    return { ...asked, title };
  };
  const listDecisions = async ({ id }: { id: string }) =>
    (await requester.until(id, () => true)).gateHistory.flatMap(
      gate => gate.decisions,
    );

  await test.step('a decision', async () => {
    await openGate(adam, (await request()).url);
    await comment.fill('Checked the order');
    await lose(adam, () => approve.click(), adam.getByText('You approved.'));
  });

  await test.step('a decision in the list', async () => {
    const { title } = await request();
    await open(adam, '/agent-workloads/approvals');
    await adam
      .getByRole('textbox', { name: /^Search/ })
      .or(adam.getByRole('searchbox'))
      .fill(title);
    await expect(adam.getByText('1 approval', { exact: true })).toBeVisible();
    await expect(adam.getByText(/^1 action/)).toBeVisible();
    await adam.getByRole('checkbox', { name: title }).check();
    await lose(
      adam,
      () => button(adam, 'Approve 1').click(),
      adam.getByText('Decision saved.'),
    );
  });

  await test.step('a revocation', async () => {
    const asked = await request();
    await openGate(adam, asked.url);
    await approveGate(adam);
    await requester.until(asked.id, hasEnded);
    await openGate(petra, asked.url);
    await lose(
      petra,
      async () => {
        await button(petra, 'More actions').click();
        await petra.getByRole('menuitem', { name: /^Delete/ }).click();
        const dialog = petra.getByRole('dialog');
        await expect(dialog).toContainText(/revoke/);
        await button(dialog, 'Delete').click();
      },
      petra.getByText('This approval was revoked'),
    );
    const readNotifications = async () =>
      (await requester.ask(`/notifications?search=${asked.title}`)).text();
    await expect.poll(readNotifications).toContain(`Revoked: ${asked.title}`);
  });

  await test.step('the removal of a pipeline', async () => {
    const unused = freshName('unused');
    const manifest = read('../../examples/refund-agent/pipeline.yaml');
    manifest.metadata.name = unused;
    await client.applyManifests('embedded', {
      namespace: 'agent-workloads-demo',
      manifests: [manifest],
    });
    await requester.untilPipeline(unused);
    await open(petra, `/agent-workloads/pipelines/${DEMO}/${unused}/policy`);
    await lose(
      petra,
      () => confirm(petra, 'Remove', 'Remove pipeline'),
      petra.getByText('The pipeline was removed.'),
    );
  });

  await test.step('a decision that the backend can’t be asked about', async () => {
    const asked = await request();
    await openGate(adam, asked.url);
    await comment.fill('Checked the order');
    await expect(approve).toBeEnabled();
    await adam.route(API, async route => {
      if (route.request().method() === 'POST') await route.fetch();
      await route.abort('connectionreset');
    });
    await approve.click();
    await expect(adam.getByText('The outcome is unknown')).toBeVisible();
    await expect(comment).toHaveValue('Checked the order');
    await expect(adam.getByText(/wasn’t (saved|submitted)/)).toBeHidden();

    await adam.unrouteAll({ behavior: 'wait' });
    await adam.reload();
    await expect(adam.getByText('Checked the order')).toBeVisible();
    await expect(adam.getByText(FALSE_CLAIM)).toBeHidden();
    expect(await listDecisions(asked)).toMatchObject([{ decision: 'approve' }]);
  });
});
