import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aTemplate } from '../../../testUtils';
import { describeFormRestrictions } from './describeFormRestrictions';

const APPROVAL = ['mode', 'approvers', 'requiredApprovals'];
const WITH_OWNER = [...APPROVAL, 'owner'];
const refusal =
  'Only administrators can change who approves, or raise the budget';
const AUTHOR = 'user:default/author';

it.each([
  ['governor', AUTHOR, 'runUsd', {}],
  [
    'author',
    AUTHOR,
    'runUsd',
    { lockedFields: APPROVAL, cappedFields: ['runUsd'], refusal },
  ],
  [
    'author',
    AUTHOR,
    'monthUsd',
    { lockedFields: WITH_OWNER, cappedFields: ['monthUsd'], refusal },
  ],
  [
    'member',
    AUTHOR,
    'runUsd',
    { lockedFields: WITH_OWNER, cappedFields: ['runUsd'], refusal },
  ],
  [
    'outsider',
    AUTHOR,
    'runUsd',
    {
      locked: true,
      refusal:
        'Only members of its owner and administrators can change this pipeline',
    },
  ],
  ['outsider', 'argocd-controller', 'runUsd', {}],
])(
  'describes the form for the %s of a pipeline by %s with %s',
  (user, manager, limit, expected) => {
    const metadata = {
      ...aTemplate().metadata,
      annotations: { [ANNOTATIONS.budget]: JSON.stringify({ [limit]: 5 }) },
      managedFields: [{ manager }],
    };
    const editor = {
      fieldManager: `user:default/${user}`,
      mayGovern: () => user === 'governor',
      isOwner: () => user === 'member',
    };
    expect(describeFormRestrictions({ metadata }, editor)).toEqual(expected);
  },
);
