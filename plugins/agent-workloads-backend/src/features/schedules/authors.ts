import { listTemplateParameters } from '../../core/domain/pipeline/connected/templateParameters';
import { digestValues } from '../../core/domain/workload/attemptValues';
import { toAuthorship } from '../../core/domain/workload/lineage';
import {
  rememberValues,
  type AuthoredValues,
} from '../../core/domain/workload/scheduleAuthors';
import {
  readUnverifiedValues,
  type SealedSchedule,
} from '../../core/domain/workload/seals/schedule';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { findScheduledTemplate, type LiveSchedule } from './LiveSchedule';

/** Who chose a schedule's current values, and then its earlier ones. Without a requester, somebody unknown is an author. */
export function listAuthoredValues({
  store,
  schedule,
  requester,
}: LiveSchedule): [AuthoredValues, ...AuthoredValues[]] {
  const current = requester?.values[0] ?? toAuthorship(undefined);
  const earlier = requester?.values.slice(1) ?? readUnverifiedValues(schedule);
  // The pipeline's defaults may have changed since the digests were taken.
  const digests = digestSchedule(store, schedule);
  return rememberValues({ ...current, digests }, earlier);
}

/** The same once a user has saved the schedule like this. */
export function addAuthor(
  store: ClusterStore,
  saved: SealedSchedule,
  { by, earlier }: { by: string; earlier: readonly AuthoredValues[] },
): AuthoredValues[] {
  const digests = digestSchedule(store, saved);
  return rememberValues({ digests, authors: [by] }, earlier);
}

function digestSchedule(
  store: ClusterStore,
  schedule: SealedSchedule,
): string[] {
  const { spec } = schedule.spec.workloadTemplate;
  const template = findScheduledTemplate(store, schedule);
  try {
    return digestValues(
      spec,
      template && listTemplateParameters(template),
      getConnection(store, schedule.metadata.namespace) !== undefined,
    );
  } catch {
    // Neither is validated fully, and it must stay possible to view, suspend and correct the schedule.
    return [];
  }
}
