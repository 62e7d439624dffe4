import { showsRunsOf } from '../../domain/workload/externalRun';
import { getConnection } from '../../kube/namespaces/getConnection';
import { mayHaveLostAttempts } from '../../reconciler/mayHaveLostAttempts';
import {
  GATELESS_RETENTION_MS,
  WatermarkStore,
} from '../../storage/WatermarkStore';
import type { ReadContext } from '../artifacts/readArtifacts';
import type { GateContext } from '../artifacts/showGateValues';
import type { OwnRun } from './describeNewerRuns';
import type { GateServices } from './services';

export interface SearchOutcome {
  since: string;
  /** True if the search left out runs that it found. */
  isCut: boolean;
  /** True if the search was for all runs of the template, and not only for those at one gate. */
  isForAllRuns: boolean;
  /** True for the inbox, which must not call the cluster for each row. */
  isQuick?: boolean;
}

/** Why a search for newer runs may have missed one, the gravest reason first. Finding nothing doesn't prove that nothing ran. */
export async function findNewerRunsGap(
  context: ReadContext<GateServices>,
  live: OwnRun['live'],
  { since, isCut, isForAllRuns, isQuick }: SearchOutcome,
): Promise<GateContext['newerRunsGap']> {
  const { seals, resource } = live;
  const place = { now: context.clock.now(), seals, cluster: resource.cluster };
  if (
    await mayHaveLostAttempts(context, place, since, { isQuick }).catch(
      () => true,
    )
  )
    return 'History';
  if (isCut) return 'Limit';
  return isForAllRuns && !(await hasRecordedAllRuns(context, live, since))
    ? 'OutsideRuns'
    : undefined;
}

/** True if `showAllRuns` has covered the workload's template since this time, and the archive still has those runs. */
async function hasRecordedAllRuns(
  { db, clock }: ReadContext<GateServices>,
  { store, resource, spec }: OwnRun['live'],
  since: string,
): Promise<boolean> {
  const { namespace } = resource;
  const connection = getConnection(store, namespace);
  const { name } = spec.orchestration.workflowTemplateRef;
  if (!connection || !showsRunsOf([name], connection)) return false;
  if (clock.now().getTime() - Date.parse(since) > GATELESS_RETENTION_MS)
    return false;
  const from = await new WatermarkStore(db).findCompleteSince({
    clusterUid: store.clusterUid,
    namespace,
  });
  // Kubernetes records only whole seconds.
  return from !== undefined && Date.parse(from) < Date.parse(since) + 1000;
}
