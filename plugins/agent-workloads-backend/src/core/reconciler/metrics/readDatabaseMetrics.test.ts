import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { DatabaseHistory } from '../../storage/history/DatabaseHistory';
import { RequestStore } from '../../storage/RequestStore';
import { readDatabaseMetrics } from './readDatabaseMetrics';

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const NOW = '2026-11-23T12:00:00.000Z';

it.each(databases.eachSupportedId())(
  'counts a webhook only while it is retried, on %p',
  async database => {
    const db = await databases.init(database);
    await DatabaseHistory.create(mockServices.database({ knex: db }));
    const requests = new RequestStore(db);
    const failing = async () =>
      (
        await readDatabaseMetrics(
          db,
          ['a', 'b'].map(name => ({ store: { name } })),
          new Date(NOW),
        )
      ).map(({ failingWebhooks }) => failingWebhooks);
    await requests.add(
      {
        id: 'r',
        cluster: 'a',
        namespace: 'n',
        callDigest: '',
        createdAt: NOW,
        webhook: 'https://bot.example',
      },
      {
        proposal: '{}',
        evidence: [],
        outputs: { template: '', parameters: '' },
      },
    );
    expect(await failing()).toEqual([0, 0]);
    const first = { event: 'approval.decided', tries: 0 } as const;
    const retried = { ...first, tries: 1, due: NOW, problem: 'HTTP 500' };
    await requests.updateDelivery('r', first, retried);
    expect(await failing()).toEqual([1, 0]);
    await requests.updateDelivery('r', retried, {
      tries: 0,
      problem: 'Gave up',
    });
    expect(await failing()).toEqual([0, 0]);
  },
);
