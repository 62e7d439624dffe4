import {
  ANNOTATIONS,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { checkOwnersAndApprovers } from '../../core/api/inventory/checkOwnersAndApprovers';
import { computeConnectionTerms } from '../../core/api/inventory/toConnectedPipelineView';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { SetupServices } from './services';

const CONFIG_KEY = 'agentWorkloads.connectedNamespaces';
const OUTSIDE = 'Approvers of runs that start outside Backstage';

/** Checks the owner of a connected namespace, and the approvers of its gates and approval rules. */
export async function checkConnectionPeople({
  services: { members, settings },
  store,
  connection,
}: {
  services: Pick<SetupServices, 'members' | 'settings'>;
  store: ClusterStore;
  connection: Connection;
}): Promise<SetupLine[]> {
  const { namespace, owner, pattern, readOnly, approvalRules } = connection;
  const advice = `Correct the catalog, or ${CONFIG_KEY}`;
  const isAnnotated = pattern && store.findPattern(namespace)?.owner !== owner;
  const gates = [
    {
      what: 'Approvers',
      terms: computeConnectionTerms(connection, settings, ''),
      advice,
    },
    {
      what: OUTSIDE,
      terms: computeConnectionTerms(connection, settings, undefined),
      advice: `Add an approver, or set unknownRequester: allow in ${CONFIG_KEY}`,
    },
    ...approvalRules.map(rule => ({
      what: `Approval rule "${rule.name}"`,
      terms: rule,
      advice,
    })),
  ];
  const lines = await checkOwnersAndApprovers(members, [
    {
      what: 'Owner',
      owner,
      advice: isAnnotated
        ? `Correct the catalog, or the Namespace's annotation ${ANNOTATIONS.owner}`
        : advice,
    },
    ...(readOnly ? [] : gates),
  ]);
  // Outside runs have the same approvers, so they get a line only if they alone are stuck.
  const isStuck = lines.some(
    line => line.what === 'Approvers' && !line.healthy,
  );
  return lines.filter(
    ({ what, healthy }) => what !== OUTSIDE || !(healthy || isStuck),
  );
}
