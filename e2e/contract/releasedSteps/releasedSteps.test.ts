import { expect, it } from 'vitest';
import { generateJob } from './generateJob';
import { JobRun, type StartedStep } from './JobRun';

const SEEDS = Number(process.env.RELEASED_STEPS_SEEDS ?? 150);

type Preview = ReturnType<JobRun['preview']>;

/** The steps that a gate didn't name, or named with other arguments. */
function findUnlisted(preview: Preview, started: readonly StartedStep[]) {
  const outer = [...preview.afterApprove, ...(preview.exitAfterApprove ?? [])];
  if (preview.isIncomplete || outer.some(step => step.moreSteps)) return [];
  const listed = outer.flatMap(step => [step, ...(step.steps ?? [])]);
  return started.filter(
    ({ name, value = '' }) =>
      !listed.some(
        step =>
          step.name.split(' / ').at(-1) === name &&
          step.arguments?.some(
            each => each.isOpen || each.values.includes(value),
          ),
      ),
  );
}

it('lists every step that an approval releases, with its arguments', () => {
  const seen = { gates: 0, retries: 0, incomplete: 0 };
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const job = generateJob(seed * 7919);
    const run = new JobRun(job);
    /** Approves until the attempt ends. Its start gate stands for all of it. */
    const play = (startGate: string) => {
      const start = run.preview(startGate);
      seen.incomplete += Number(start.isIncomplete ?? 0);
      const started = run.approve(startGate);
      while (run.listWaitingGates().length > 0) {
        const gate = job.pick(run.listWaitingGates());
        const preview = run.preview(gate);
        const released = run.approve(gate);
        expect(
          findUnlisted(preview, released),
          `seed ${seed}, ${gate}`,
        ).toEqual([]);
        started.push(...released);
        seen.gates += 1;
        seen.incomplete += Number(preview.isIncomplete ?? 0);
      }
      expect(
        findUnlisted(start, started),
        `seed ${seed}, ${startGate}`,
      ).toEqual([]);
      return started;
    };

    expect(run.status.message, `seed ${seed}`).toBeUndefined();
    play('start_1');
    const dialog = run.status.phase === 'Failed' && run.retry();
    if (!dialog) continue;
    const names = [dialog.failedSteps, dialog.laterSteps, dialog.exitHandlers]
      .flat()
      .map(name => name.replace(/ \(.*/, ''));
    const started = play('start_2');
    expect(started.length, `seed ${seed}`).toBeGreaterThan(0);
    expect(
      started.filter(({ name }) => !names.includes(name)),
      `seed ${seed}, dialog`,
    ).toEqual([]);
    seen.retries += 1;
  }
  // Otherwise a gate could pass by always saying that its list is incomplete.
  expect(seen.incomplete).toBeLessThan(SEEDS / 20);
  expect(seen.gates).toBeGreaterThan(SEEDS / 2);
  expect(seen.retries).toBeGreaterThan(SEEDS / 4);
});
