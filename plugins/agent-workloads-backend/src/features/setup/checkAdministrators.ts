import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isCatalogRef } from '../../core/api/permissions/roles/isCatalogRef';
import { listRefProblems } from '../../core/api/callers/ApproverValidator';
import {
  EVERY_USER,
  isService,
} from '../../core/domain/pipeline/connected/launchers';
import { getErrorMessage } from '../../core/domain/text';
import type { SetupServices } from './services';
import { listFullRefs } from './checkLaunchers';

const KEY = 'agentWorkloads.administrators';
const AND = new Intl.ListFormat('en');

/** Names the administrators. Fails if the catalog lacks one, or if a provisioner has nobody who may use it. */
export async function checkAdministrators({
  config: { administrators },
  clusterClients,
  members,
}: Pick<SetupServices, 'config' | 'clusterClients' | 'members'>): Promise<
  SetupLine[]
> {
  const services = administrators.filter(isService);
  const hasPeople = administrators.length > services.length;
  const what =
    administrators.length > 0
      ? `The administrators are ${AND.format(administrators.map(describe))}`
      : 'There are no administrators';
  const refs = administrators.filter(isCatalogRef);
  const users = await members
    .expandToUsers([...refs, ...services.flatMap(listFullRefs)], true)
    .catch((error: unknown) => `Not checked: ${getErrorMessage(error)}`);
  if (typeof users === 'string')
    return [{ what, healthy: false, unchecked: true, reason: users }];
  const problems = listRefProblems(refs, users);
  // A group without members in the catalog can still get them from the sign-in.
  const healthy = refs.every(ref => users.get(ref));
  const lacksPeople =
    !hasPeople && clusterClients.some(({ provisioner }) => provisioner);
  return [
    {
      what,
      healthy,
      ...(problems.length > 0 && {
        ...(healthy && { warning: true }),
        reason: [...problems, `Correct the catalog, or ${KEY}`].join('. '),
      }),
      ...(administrators.length === 0 && {
        reason: `Each team controls its own namespace, but nobody can stop everything. To allow that, set ${KEY}`,
      }),
    },
    ...(lacksPeople
      ? [
          {
            what: 'Somebody can create and change environments',
            healthy: false,
            reason: `Only administrators can use the provisioner. Add a user or group to ${KEY}`,
          },
        ]
      : []),
    ...services.flatMap(subject => {
      const meant = listFullRefs(subject).find(ref => users.get(ref));
      return meant
        ? {
            what: `The administrator ${subject} counts as a service`,
            healthy: true,
            warning: true,
            reason: `If you mean ${meant}, write that in ${KEY}`,
          }
        : [];
    }),
  ];
}

function describe(entry: string): string {
  if (entry === EVERY_USER) return 'all signed-in users';
  return isService(entry) ? `the service ${entry}` : entry;
}
