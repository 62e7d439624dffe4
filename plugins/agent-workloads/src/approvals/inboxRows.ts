import type {
  GateDossier,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Artifact } from '../files/artifacts';
import type { WaitingGate } from '../list/GateChip';
import {
  listRowValues,
  pickRowValues,
  type RowValues,
} from '../list/rowValues';
import type { InboxPage } from './useInbox';

export type InboxRow = {
  key: string;
  workload: WorkloadSummary;
  waiting: WaitingGate;
  dossier?: GateDossier;
  files?: Artifact[];
  /** Why the dossier or the files are missing. */
  problem?: string;
  /** The values that tell a connected run from others of its pipeline. */
  values: RowValues;
};

/** One row for each gate, because a run can wait at several. */
export function toInboxRows(
  { items, previews }: InboxPage,
  forMe: boolean,
  search?: string,
): InboxRow[] {
  const rows = items.flatMap((workload, index) => {
    const { uid, attempt, gates, connection } = workload;
    const preview = previews[index];
    const files = preview?.artifacts?.map(file => ({
      ...file,
      workload,
      attempt,
    }));
    return gates
      .filter(({ waitingForMe }) => waitingForMe === forMe)
      .map((waiting): InboxRow => {
        // The run may have been replaced between the two requests.
        const dossier = preview?.dossiers.find(
          ({ gate }) =>
            preview.uid === uid &&
            gate.attempt === attempt &&
            gate.nodeId === waiting.nodeId,
        );
        return {
          key: [uid, attempt, waiting.nodeId].join('/'),
          workload,
          waiting,
          dossier,
          files,
          problem: preview?.problem,
          values:
            dossier && connection
              ? listRowValues(dossier, workload)
              : new Map(),
        };
      });
  });
  return rows.map(row => ({
    ...row,
    values: pickRowValues(
      row.values,
      rows
        .filter(
          ({ workload, dossier }) =>
            dossier && workload.pipeline.name === row.workload.pipeline.name,
        )
        .map(({ values }) => values),
      row.dossier?.context?.ruleParameters,
      search,
    ),
  }));
}
