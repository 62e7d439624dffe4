import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { DatabaseHistory } from './history/DatabaseHistory';
import { RequestStore } from './RequestStore';

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const CONTENT = {
  proposal: '',
  evidence: [],
  outputs: { template: '', parameters: '' },
};

it.each(databases.eachSupportedId())(
  'admits exactly as many parallel requests as the limit allows, on %p',
  async database => {
    const knex = await databases.init(database);
    await DatabaseHistory.create(mockServices.database({ knex }));
    const requests = new RequestStore(knex);
    const request = {
      cluster: 'c',
      namespace: 'n',
      callDigest: 'd',
      caller: 'service ci',
      createdAt: '2026-11-23T12:00:00.000Z',
    };
    const admitted = await Promise.all(
      Array.from({ length: 30 }, (_, at) =>
        requests.add({ ...request, id: `r${at}` }, CONTENT, 7),
      ),
    );
    expect(admitted.filter(Boolean)).toHaveLength(7);
    expect(await requests.listOpen('service ci', 30)).toHaveLength(7);
  },
);
