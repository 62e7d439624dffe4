import { TRIGGER_LABELS } from '../../core/domain/run/triggerLabels';
import { aWorkload } from '../../testUtils';
import { RUN_LIMITS } from './limits';
import { RecordIndex } from './RecordIndex';

const BASE = aWorkload();

function aRecord(
  cron: string,
  minute: number,
  phase: 'Completed' | 'Failed' = 'Failed',
) {
  const name = `${cron}-${minute}`;
  const labels = { [TRIGGER_LABELS.cronWorkflow]: cron };
  return {
    ...BASE,
    metadata: { ...BASE.metadata, name, uid: name, labels },
    spec: {
      ...BASE.spec,
      orchestration: {
        ...BASE.spec.orchestration,
        workflowRef: { name, uid: name },
      },
    },
    status: {
      phase,
      finishedAt: new Date(Date.UTC(2026, 10, 23, 0, minute)).toISOString(),
    },
  };
}

it('gives up only the oldest runs of a job that fails every minute for a day', () => {
  const index = new RecordIndex([
    aRecord('nightly', 0),
    aRecord('report', 0, 'Completed'),
  ]);
  const removed: string[] = [];
  for (let minute = 1; minute <= 1440; minute++) {
    const next = index.size >= RUN_LIMITS.records && index.takeNext();
    if (next) {
      index.markRemoved(next);
      removed.push(next.name);
    }
    index.onChange(aRecord('poll', minute), false);
  }
  expect(removed).toEqual(
    Array.from({ length: 442 }, (_, at) => `poll-${at + 1}`),
  );
});

it("offers the next record when one has to stay, and a series' newest last", () => {
  const index = new RecordIndex([3, 1, 2].map(at => aRecord('poll', at)));
  expect([1, 2, 3].map(() => index.takeNext()?.name)).toEqual([
    'poll-1',
    'poll-2',
    'poll-3',
  ]);
});
