import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aTemplate } from '../../../testUtils';
import { describeFormRestrictions } from './describeFormRestrictions';

const APPROVAL = ['mode', 'approvers', 'requiredApprovals'];
const WITH_OWNER = [...APPROVAL, 'owner'];
const AUTHOR = 'user:default/author';

it.each([
  ['governor', AUTHOR, 'runUsd', {}],
  [
    'author',
    AUTHOR,
    'runUsd',
    { lockedFields: APPROVAL, cappedFields: ['runUsd'] },
  ],
  [
    'author',
    AUTHOR,
    'monthUsd',
    { lockedFields: WITH_OWNER, cappedFields: ['monthUsd'] },
  ],
  [
    'member',
    AUTHOR,
    'runUsd',
    { lockedFields: WITH_OWNER, cappedFields: ['runUsd'] },
  ],
  ['outsider', AUTHOR, 'runUsd', { locked: true }],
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
