import type { ApprovedFileContent } from '../contract/agentFiles';
import { APPROVED_MOUNT, type RunFile } from '../contract/runFiles';
import { buildActionResultsField } from '../actions/actionRecords';
import { listActionsToRun, type Dossier } from './dossier';
import { getEffectiveVotes } from './evaluateGate';
import { readSelection } from './selection';

/** The text of `approved.json`. It is deterministic. */
export function serializeApprovedFile(dossier: Dossier): string {
  const { by = [], comment = '', selection } = dossier.gate.resolution ?? {};
  const { answers } = readSelection({ selection });
  const approved: ApprovedFileContent = {
    decision: 'approve',
    by,
    comment,
    ...buildCommentsField(dossier.gate),
    actions: listActionsToRun(dossier).filter(({ use }) => use === undefined),
    ...(answers && { answers }),
    // Another gate can record an action that this one excluded after the file was written.
    ...buildActionResultsField(
      dossier.actionRecords?.filter(
        ({ otherGate, index }) =>
          !otherGate || dossier.actions[index]?.effective,
      ),
    ),
  };
  return JSON.stringify(approved);
}

/**
 * Who wrote what, if several approvers commented. An outcome from an earlier release has only the first comment. Its
 * file has no list, and signed records must rebuild that file byte for byte.
 */
function buildCommentsField(
  gate: Dossier['gate'],
): Pick<ApprovedFileContent, 'comments'> {
  const { resolution } = gate;
  const comments = getEffectiveVotes(gate).approvals.flatMap(
    ({ by, comment }) => (comment ? { by, text: comment } : []),
  );
  const isJoined =
    comments.length > 1 && resolution?.comment !== comments[0]?.text;
  return isJoined ? { comments } : {};
}

/**
 * `approved.json`: what the steps after a gate may do. If a pipeline has several gates, steps name the gate whose
 * approval they read. Otherwise, the approvals could be mixed up.
 */
export function buildApprovedFiles(options: {
  workflowName: string;
  mounted: ReadonlySet<string>;
  /** With the outcome. */
  dossier: Dossier;
  gates: number;
}): RunFile[] {
  const { workflowName, mounted, dossier, gates } = options;
  const text = serializeApprovedFile(dossier);
  return [
    `${APPROVED_MOUNT}-${dossier.gate.name}`,
    ...(gates === 1 ? [APPROVED_MOUNT] : []),
  ]
    .filter(name => mounted.has(name))
    .map(name => ({
      configMap: `${workflowName}-${name}`,
      name: 'approved.json',
      text,
    }));
}
