import type { Approved } from '../contract/agentFiles';
import { APPROVED, type RunFile } from '../contract/runFiles';
import { portalPart } from '../portalActions/work';
import { runsIn, type Dossier } from './dossier';
import { readSelection } from './selection';

/** The text of `approved.json`. It is the same whenever it is built. */
export function approvedText(dossier: Dossier): string {
  const { by = [], comment = '', selection } = dossier.gate.resolution ?? {};
  const { answers } = readSelection({ selection });
  const approved: Approved = {
    decision: 'approve',
    by,
    comment,
    actions: runsIn(dossier).filter(({ use }) => use === undefined),
    ...(answers && { answers }),
    ...portalPart(dossier.work),
  };
  return JSON.stringify(approved);
}

/**
 * `approved.json`: what the steps after a gate may do. If a pipeline has several gates, steps name the gate whose
 * approval they read. Otherwise, the approvals could be mixed up.
 */
export function approvedFiles(options: {
  workflowName: string;
  mounted: ReadonlySet<string>;
  /** With the outcome. */
  dossier: Dossier;
  gates: number;
}): RunFile[] {
  const { workflowName, mounted, dossier, gates } = options;
  const text = approvedText(dossier);
  return [
    `${APPROVED}-${dossier.gate.name}`,
    ...(gates === 1 ? [APPROVED] : []),
  ]
    .filter(name => mounted.has(name))
    .map(name => ({
      configMap: `${workflowName}-${name}`,
      name: 'approved.json',
      text,
    }));
}
