import { mockServices } from '@backstage/backend-test-utils';
import type { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { GroupMembership } from '../permissions/roles/GroupMembership';
import { aGate, FakeClock } from '../../../testUtils';
import { ApproverValidator } from './ApproverValidator';

const entity = (
  ref: string,
  relations: Array<[string, string]> = [],
): Entity => {
  const [kind = '', name = ''] = ref.split('/');
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind,
    metadata: { name },
    relations: relations.map(([type, targetRef]) => ({ type, targetRef })),
  };
};
const ENTITIES = [
  entity('User/ada'),
  entity('User/grace'),
  entity('Group/risk', [['hasMember', 'user:default/grace']]),
  entity('Group/ours', [['hasMember', 'user:default/ada']]),
  entity('Group/empty', [['ownerOf', 'component:default/shop']]),
  entity('Group/division', [['parentOf', 'group:default/risk']]),
];

const logger = mockServices.logger.mock();
const clock = new FakeClock();
const auth = mockServices.auth();
const catalog = catalogServiceMock({ entities: ENTITIES });
const members = new GroupMembership({ catalog, auth, clock });
const absent = new ApproverValidator({ members, logger });

const termsWith = (...approvers: string[]) =>
  aGate({ terms: { approvers, requester: 'user:default/ada' } }).terms;

const FINE = { problems: [], canBeApproved: true };
const ALONE =
  'The only possible approver is user:default/ada, who requested the run';

it.each<[string[], string[], boolean]>([
  [['user:default/grace'], [], true],
  [['User:default/Grace'], [], true],
  [['group:default/risk'], [], true],
  [['group:default/division'], [], true],
  [
    ['user:default/nobody', 'group:default/risk'],
    ['user:default/nobody is not in the catalog'],
    true,
  ],
  [['group:default/empty'], ['group:default/empty has no members'], false],
  [['user:default/ada'], [ALONE], true],
  [['group:default/ours'], [ALONE], true],
  [['group:default/ours', 'user:default/grace'], [], true],
  [[], [], false],
])('%j: %j', async (approvers, problems, canBeApproved) => {
  await expect(absent.check([termsWith(...approvers)])).resolves.toMatchObject([
    { problems, canBeApproved },
  ]);
});

it.each<[string, string, boolean]>([
  ['group:default/risk', 'user:default/grace', true],
  ['group:default/risk', 'group:default/division', true],
  ['group:default/division', 'user:default/grace', true],
  ['group:default/ours', 'user:default/grace', false],
  ['group:default/empty', 'user:default/grace', false],
  ['group:default/nowhere', 'user:default/grace', false],
])(
  'if a member of %s must approve and %s may: %j',
  async (group, approver, canBeApproved) => {
    const terms = { ...termsWith(approver), mustInclude: [group] };
    const problems = [
      `A member of ${group} must approve, but none is eligible`,
    ];
    await expect(absent.check([terms])).resolves.toEqual([
      { problems: canBeApproved ? [] : problems, canBeApproved },
    ]);
  },
);

it('does not count the requester as the member who must approve', async () => {
  const approvers = ['group:default/ours', 'user:default/grace'];
  const terms = {
    ...termsWith(...approvers),
    mustInclude: ['group:default/ours'],
  };
  await expect(absent.check([terms])).resolves.toEqual([
    {
      problems: [
        'A member of group:default/ours must approve, but none is eligible',
      ],
      canBeApproved: false,
    },
  ]);
});

it('lets whoever may approve their own run count', async () => {
  const terms = { ...termsWith('user:default/ada'), allowSelfApproval: true };
  await expect(absent.check([terms])).resolves.toEqual([FINE]);
});

it('warns if fewer people can approve than the gate needs', async () => {
  const terms = { ...termsWith('group:default/risk'), requiredApprovals: 2 };
  await expect(absent.check([terms])).resolves.toEqual([
    {
      problems: ['The gate needs 2 approvals, but only 1 person can approve'],
      hasTooFew: true,
      canBeApproved: true,
    },
  ]);
});

it('says nothing of anybody where the catalog fails, or takes too long', async () => {
  const terms = [termsWith('user:default/somebody')];
  jest
    .spyOn(catalog, 'getEntitiesByRefs')
    .mockRejectedValueOnce(new Error('down'))
    .mockReturnValueOnce(new Promise(() => {}));
  await expect(absent.check(terms)).resolves.toEqual([FINE]);
  const asked = absent.check(terms);
  await clock.advance(3_000);
  await expect(asked).resolves.toEqual([FINE]);
  expect(logger.warn).toHaveBeenCalledTimes(2);
});
