import type { Repair } from '../domain/workload/repairs/Repair';
import { createMigratedDatabases } from './__testUtils__/createMigratedDatabases';
import { RepairStore } from './RepairStore';

const databases = createMigratedDatabases();

it.each(databases.eachSupportedId())(
  'lets exactly one of 20 simultaneous requests win, and names it to the others, on %s',
  async id => {
    const store = new RepairStore(await databases.init(id));
    const claim = (name: string, ended: string[] = []) =>
      store.claim(
        { clusterUid: 'c', namespace: 'jobs', name },
        { operation: 'RunNow' } as Repair,
        {
          cronWorkflow: 'sync',
          now: new Date('2026-12-01T12:00:15Z'),
          since: new Date('2026-12-01T12:00:00Z'),
          ended,
        },
      );
    const names = Array.from({ length: 20 }, (_, index) => `sync-${index}`);
    const answers = await Promise.all(names.map(name => claim(name)));
    const winner = names[answers.indexOf(undefined)] ?? '';
    expect(answers.filter(other => other === winner)).toHaveLength(19);
    expect(await claim(winner)).toBeUndefined();
    expect(await claim('sync-next', [winner])).toBeUndefined();
  },
);
