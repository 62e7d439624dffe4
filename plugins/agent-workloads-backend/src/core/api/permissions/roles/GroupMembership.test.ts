import { mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { anOrg } from '../../../../features/notifications/__testUtils__/anOrg';
import { FakeClock } from '../../../../testUtils';
import { GroupMembership } from './GroupMembership';

const many = Array.from({ length: 500 }, (_, index) => `person-${index}`);
const USERS = ['grace', 'linus', 'ada', ...many];
const GROUPS = {
  risk: { members: ['grace', 'linus', 'left'] },
  division: { children: ['risk', 'empty', 'division'] },
  mixed: { members: ['ada'], children: ['risk'] },
  empty: {},
  large: { members: many },
};
const clock = new FakeClock();
const catalog = catalogServiceMock({
  entities: anOrg({ users: USERS, groups: GROUPS }),
});
const open = () =>
  new GroupMembership({ catalog, auth: mockServices.auth(), clock });

it.each<[string, string, string[] | undefined]>([
  ['a person', 'User:default/Ada', ['ada']],
  ['a person who has left', 'user:default/left', undefined],
  [
    'members, without those who have left',
    'group:default/risk',
    ['grace', 'linus'],
  ],
  ['members of child groups', 'group:default/division', ['grace', 'linus']],
  [
    'own members and those of child groups',
    'group:default/mixed',
    ['ada', 'grace', 'linus'],
  ],
  ['nobody in an empty group', 'group:default/empty', []],
  ['no unknown group', 'group:default/gone', undefined],
  ['500 members', 'group:default/large', [...many].sort()],
])('finds %s', async (_, ref, names) => {
  const users = (await open().expandToUsers([ref])).get(ref);
  expect(users && [...users].sort()).toEqual(
    names?.map(name => `user:default/${name}`),
  );
});

it('gives the same answer from both sides', async () => {
  const members = open();
  const groups = Object.keys(GROUPS).map(name => `group:default/${name}`);
  const behind = await members.expandToUsers(groups);
  for (const name of ['grace', 'ada', 'person-7']) {
    const user = `user:default/${name}`;
    const own = (await members.getOwnershipRefs(user, {})) ?? [];
    for (const group of groups)
      expect([user, group, own.includes(group)]).toEqual([
        user,
        group,
        behind.get(group)?.has(user),
      ]);
  }
});

it('adds what the sign-in says, and the groups above', async () => {
  const signedIn = ['user:default/guest', 'Group:default/Risk'];
  expect(
    await open().getOwnershipRefs('user:default/guest', { signedIn }),
  ).toEqual([
    'user:default/guest',
    'group:default/risk',
    'group:default/division',
    'group:default/mixed',
  ]);
  expect(
    await open().getOwnershipRefs('user:default/guest', {}),
  ).toBeUndefined();
});

it('asks the catalog once a minute, but for each decision', async () => {
  const members = open();
  const asked = jest.spyOn(catalog, 'getEntitiesByRefs');
  await members.getOwnershipRefs('user:default/ada', {});
  const first = asked.mock.calls.length;
  await members.getOwnershipRefs('user:default/ada', {});
  expect(asked).toHaveBeenCalledTimes(first);
  await members.getOwnershipRefs('user:default/ada', { fresh: true });
  expect(asked).toHaveBeenCalledTimes(2 * first);
  await clock.advance(61_000);
  await members.getOwnershipRefs('user:default/ada', {});
  expect(asked).toHaveBeenCalledTimes(3 * first);
});

it('asks the catalog once for many gates that open together', async () => {
  const members = open();
  const asked = jest.spyOn(catalog, 'getEntitiesByRefs').mockClear();
  const ask = () => members.expandToUsers(['group:default/risk']);
  const all = await Promise.all(Array.from({ length: 100 }, ask));
  expect(all[99]?.get('group:default/risk')?.size).toBe(2);
  // The group, and then its members.
  expect(asked).toHaveBeenCalledTimes(2);
});

it('asks again after the catalog did not answer', async () => {
  const members = open();
  jest
    .spyOn(catalog, 'getEntitiesByRefs')
    .mockRejectedValueOnce(new Error('no connection'));
  const ask = () => members.expandToUsers(['user:default/ada']);
  await expect(ask()).rejects.toThrow('no connection');
  expect((await ask()).get('user:default/ada')?.size).toBe(1);
});
