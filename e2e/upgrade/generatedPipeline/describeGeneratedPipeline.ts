import { describe, expect, it } from 'vitest';
import { refOf, type People } from '../../Person';
import { isEnded } from '../launch';
import { readLog } from '../readLog';
import {
  ACT_COMMAND,
  GENERATED_PIPELINE,
  launchVouchers,
  WAITING,
} from './vouchers';

const POLL = { timeout: 120_000, interval: 500 };

interface TaskEvent {
  type: string;
  body: { error?: object };
}

export function describeGeneratedPipeline(getPeople: () => People): void {
  describe.concurrent('a generated pipeline', () => {
    it('is changed by its author, and its waiting run keeps the old version', async context => {
      const { rita, adam } = getPeople();
      const { uid } = await rita.client.getWorkload(refOf(WAITING));
      // An identical retry must find the recorded run.
      expect(await launchVouchers(rita, WAITING)).toMatchObject({ uid });
      const pipeline = refOf(GENERATED_PIPELINE);
      const readForm = () => rita.client.getPipelineForm(pipeline);
      const { answers, basis, notInForm } = await readForm();
      expect(notInForm).toEqual([]);

      const command = ACT_COMMAND.replace('Sent', 'Mailed');
      const changed = { ...answers, act: { ...Object(answers.act), command } };
      await rita.untilTemplate('new-pipeline');
      const response = await rita.ask('/scaffolder/v2/tasks', {
        templateRef: 'template:default/new-pipeline',
        values: { ...changed, ...pipeline, basis, delivery: 'apply' },
      });
      const task: { id: string } = await response.json();
      expect(response.status, JSON.stringify(task)).toBe(201);
      const readEnd = async () => {
        const log = await rita.ask(`/scaffolder/v2/tasks/${task.id}/events`);
        const events: TaskEvent[] = await log.json();
        return events.find(({ type }) => type === 'completion')?.body;
      };
      await context.expect.poll(readEnd, POLL).toBeDefined();
      expect((await readEnd())?.error).toBeUndefined();
      await context.expect
        .poll(readForm, POLL)
        .toMatchObject({ answers: changed });

      await adam.decide(WAITING, { decision: 'approve' });
      const { state, message } = await adam.until(WAITING, isEnded);
      expect(state, message).toBe('Completed');
      expect(await readLog(adam, refOf(WAITING), 'act')).toContain(
        'Sent 10 EUR to Noor',
      );
    });
  });
}
