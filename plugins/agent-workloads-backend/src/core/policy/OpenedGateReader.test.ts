import { createMigratedDatabases } from '../storage/__testUtils__/createMigratedDatabases';
import { MAX_LATER_GATES, OpenedGateReader } from './OpenedGateReader';

const databases = createMigratedDatabases();
const SEARCH = {
  clusterKey: 'c',
  namespace: 'n',
  pipeline: 'p',
  outcomes: ['Approved'],
};
const toTime = (second: number) =>
  new Date(Date.UTC(2027, 0, 1, 0, 0, second)).toISOString();

describe.each(databases.eachSupportedId())('OpenedGateReader on %p', id => {
  it.each([10, MAX_LATER_GATES + 10])(
    'gives simultaneous reads of %d gates what each would get alone',
    async count => {
      const db = await databases.init(id);
      // The gates that ended last opened first.
      const rows = Array.from({ length: count }, (_, index) => ({
        cluster_uid: 'c',
        namespace: 'n',
        pipeline: index === 3 ? 'other' : 'p',
        workflow_uid: `w${index}`,
        node_id: 'gate',
        outcome: 'Approved',
        opened_at: toTime(index),
        at: toTime(5000 - index),
        by_policy: false,
        approvers: '',
        rule: '',
        record: '{}',
      }));
      await db.batchInsert('gate_cases', rows, 100);
      const reader = new OpenedGateReader(db);
      const read = async (second: number, pipeline = 'p') =>
        (await reader.read({ ...SEARCH, pipeline }, toTime(second))).map(
          row => row.workflow_uid,
        );
      const [last, all, other] = await Promise.all([
        read(count - 2),
        read(0),
        read(0, 'other'),
      ]);
      expect(last).toEqual([`w${count - 2}`, `w${count - 1}`]);
      expect(all).toHaveLength(Math.min(count - 1, MAX_LATER_GATES + 1));
      expect(other).toEqual(['w3']);
    },
  );
});
