import { aTemplate, InMemoryClusterStore } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { checkLaunchers } from './checkLaunchers';

const USERS = new Map([
  ['group:default/dba', new Set(['user:default/ada'])],
  ['group:default/ops', new Set(['user:default/ada', 'user:default/grace'])],
  ['group:default/web', new Set(['user:default/grace'])],
  ['group:default/empty', new Set<string>()],
]);

async function check(exact: string[], pattern: string[]): Promise<string[]> {
  const store = new InMemoryClusterStore();
  const connection = aConnectedNamespace({
    templates: [
      { name: 'restore', parameters: [], launchers: exact },
      { name: '*', parameters: [], launchers: pattern },
    ],
  });
  store.connections.set('demo', connection);
  store.put(aTemplate({ metadata: { name: 'restore' } }));
  const services = { members: { expandToUsers: async () => USERS } };
  const lines = await checkLaunchers({ services, store, connection });
  return lines.map(({ what, reason }) => `${what}: ${reason}`);
}

it('names unknown and empty groups, but no service', async () => {
  expect(
    await check(['group:default/typo', 'group:default/empty', 'ci'], ['ci']),
  ).toEqual([
    expect.stringContaining(
      'Launchers of restore: group:default/typo is not in the catalog. group:default/empty has no members. Correct',
    ),
  ]);
});

it('warns about a group without its kind, which would count as a service', async () => {
  expect(await check(['dba', 'ci'], ['default/ops', 'ci'])).toEqual([
    expect.stringContaining(
      'dba of restore counts as a service: If you mean group:default/dba,',
    ),
    expect.stringContaining('If you mean group:default/ops,'),
  ]);
});

it('names a template whose entries have no launcher in common', async () => {
  expect(await check(['group:default/dba'], ['group:default/web'])).toEqual([
    expect.stringMatching(/^Launchers of restore: .* nobody is in all/),
  ]);
  expect(await check(['group:default/dba'], ['group:default/ops'])).toEqual([]);
  expect(await check(['group:default/dba', 'ci'], ['ci'])).toEqual([]);
});
