import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findKnownConnection } from '../../kube/namespaces/getConnection';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import type { ViewServices } from './services';

/** Adds problems with approvers to the gates that wait for people. */
export async function withApproverProblems(
  services: ViewServices,
  snapshot: WorkloadSnapshot,
  detail: WorkloadDetail,
): Promise<WorkloadDetail> {
  const { authors, resource } = snapshot;
  const waiting = detail.gateHistory.filter(
    ({ state, terms }) => state === 'Waiting' && terms.mode !== 'Policy',
  );
  const { unknownRequester = services.settings.unknownRequester } =
    findKnownConnection(services.clusters, resource) ?? {};
  const [checks, deadEnds] = await Promise.all([
    services.approverValidator.check(
      waiting.map(({ terms }) => ({ ...terms, authors, unknownRequester })),
    ),
    services.approverValidator.describeNobodyLeft(
      snapshot.openGates.flatMap(({ trusted }) => trusted ?? []),
      authors,
    ),
  ]);
  return {
    ...detail,
    gateHistory: detail.gateHistory.map(gate => {
      const approverProblems = [
        ...(gate.approverProblems ?? []),
        ...(checks[waiting.indexOf(gate)]?.problems ?? []),
      ];
      const nobodyLeft = deadEnds.get(gate.nodeId);
      return {
        ...gate,
        ...(approverProblems.length > 0 && { approverProblems }),
        ...(nobodyLeft && { nobodyLeft }),
      };
    }),
  };
}
