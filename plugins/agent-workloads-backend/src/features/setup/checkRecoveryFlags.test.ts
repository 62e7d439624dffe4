import { mockCredentials } from '@backstage/backend-test-utils';
import type { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { checkRecoveryFlags } from './checkRecoveryFlags';

const RITA = mockCredentials.user('user:default/rita');

const aTemplate = (name: string, action: string, strategy?: string) => ({
  apiVersion: 'scaffolder.backstage.io/v1beta3',
  kind: 'Template',
  metadata: { name },
  spec: {
    steps: [{ action: 'debug:log' }, { action }],
    ...(strategy && {
      EXPERIMENTAL_recovery: { EXPERIMENTAL_strategy: strategy },
    }),
  },
});
const check = (entities: Entity[]) =>
  checkRecoveryFlags(catalogServiceMock({ entities }), RITA);

it('says nothing about templates without the flag, or without an approval step', async () => {
  expect(
    await check([
      aTemplate('plain', 'agent-workload:approval'),
      aTemplate('off', 'agent-workload:approval', 'none'),
      aTemplate('other', 'fetch:plain', 'startOver'),
    ]),
  ).toEqual([]);
});

it('says what the flag costs, and names the first ten templates', async () => {
  const templates = Array.from({ length: 12 }, (_, at) =>
    aTemplate(`db-${at}`, 'agent-workload:approval', 'startOver'),
  );
  expect(await check(templates)).toMatchObject([
    {
      healthy: true,
      warning: true,
      reason: expect.stringMatching(
        /one query a second.* from (template:default\/db-\d+,? ){10}and 2 more$/,
      ),
    },
  ]);
});

it('asks the catalog as the caller, and says if that fails', async () => {
  const queryEntities = jest.fn().mockRejectedValue(new Error('It is down'));
  expect(await checkRecoveryFlags({ queryEntities }, RITA)).toMatchObject([
    { unchecked: true, reason: 'Not checked: It is down' },
  ]);
  expect(queryEntities.mock.calls[0][1]).toEqual({ credentials: RITA });
});
