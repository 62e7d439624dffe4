import { describe, expect, it } from 'vitest';
import { refOf, type People, type Person } from '../../Person';
import { isEnded } from '../launch';
import { submitRequest, waitForApproval } from '../requests';
import { readCleanupTask } from './story';

async function listCompletedSteps(person: Person, task: string) {
  const response = await person.ask(`${task}/events`);
  const events: { body: { stepId?: string; status?: string } }[] =
    await response.json();
  return events
    .filter(({ body }) => body.status === 'completed')
    .map(({ body }) => body.stepId);
}

export function describePausedTemplates(getPeople: () => People): void {
  describe.concurrent('a paused template', () => {
    it('runs its always() step only after the approval and Retry, and never its failure() step', async context => {
      const { adam, petra } = getPeople();
      const task = `/scaffolder/v2/tasks/${(await readCleanupTask(petra))?.id}`;
      expect(await listCompletedSteps(petra, task)).toEqual([]);

      const { items } = await adam.client.listWorkloads({ q: 'New queue' });
      const name = items[0]?.name ?? '';
      await adam.decide(name, { decision: 'approve' });
      await adam.until(name, isEnded);
      const retried = await petra.ask(`${task}/retry`, {});
      expect(retried.status, await retried.text()).toBe(201);

      await context.expect
        .poll(() => readCleanupTask(petra), { timeout: 120_000, interval: 500 })
        .toMatchObject({ status: 'completed' });
      expect(await listCompletedSteps(petra, task)).toEqual([
        'approval',
        'create',
        'clean-up',
      ]);
    });

    it('runs after Continue, and the failed action before it is not repeated', async () => {
      const { adam, rita } = getPeople();
      const id = await submitRequest(rita, 'paused');
      const { actions: before } = await rita.client.getApproval(id);
      expect(before.map(({ result }) => result?.state)).toEqual([
        'failed',
        'waiting',
      ]);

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
        { state: 'failed', task: before[0]?.result?.task },
        { state: 'done', by: 'user:default/adam' },
      ]);
    });
  });
}
