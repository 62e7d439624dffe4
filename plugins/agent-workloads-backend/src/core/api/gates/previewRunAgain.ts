import type { RunAgainPreview } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findWorkloadTemplate } from '../../kube/templates';
import type { ReadContext } from '../artifacts/readArtifacts';
import { previewNewerRuns } from './listNewerRuns';
import type { WorkloadRef } from '../permissions/resource';
import { authorizeRunAgain } from '../control/runWorkloadAgain';
import { computeNextValues } from '../read/nextValues';
import { validateRunStart } from '../launch/validateRunStart';
import type { GateServices } from './services';

/** What the caller should check before they run a workload again with the same values. */
export async function previewRunAgain(
  context: ReadContext<GateServices>,
  ref: WorkloadRef,
): Promise<RunAgainPreview> {
  const { by, read } = await authorizeRunAgain(context, ref);
  const live = await read();
  if (!live.kind.isLaunched) return { approverProblems: [] };
  const { store, stored, seals } = live;
  const { namespace, name } = stored.metadata;
  const records = await context.history.listAttemptBriefs(seals.scope);
  const { lineage, ...next } = computeNextValues(live, records);
  const { approverProblems } = await validateRunStart(
    {
      store,
      by,
      lineage,
      workload: { metadata: { namespace, name }, spec: next.spec },
      template: findWorkloadTemplate(store, stored),
      credentials: context.credentials,
    },
    context,
  );
  return {
    approverProblems,
    ...(await previewNewerRuns(context, live, { lineage, ...next })),
  };
}
