import type { ObservedWorkload } from '../domain/workload/observed';
import { findEnvironment } from '../kube/templates';
import { readRun } from './findRun';
import type { ReconcilerPorts } from './ports';
import { readPauses, type ArchiveReader } from './readArchive';
import { getRunKind, getArchivedKind } from '../domain/run/runKind';
import type { FoundAttempt } from './findAttempt';

/** Finds out what kind of run an attempt is, and reads its Workflow accordingly. */
export async function observeRun(
  ports: ReconcilerPorts,
  archive: ArchiveReader,
  {
    workload,
    seals,
    spec,
    template,
    connection,
    attempt,
    external,
    found,
  }: FoundAttempt &
    Pick<
      ObservedWorkload,
      'workload' | 'seals' | 'spec' | 'template' | 'connection'
    >,
) {
  const hasLostWorkflow =
    !found.workflow &&
    workload.status?.attempt === attempt &&
    workload.status.argoWorkflow;
  const archived =
    hasLostWorkflow && (await archive.get({ ...seals.scope, attempt }));
  const kind = archived
    ? getArchivedKind(archived)
    : getRunKind(workload, { ...found, connection });
  const { pauses, hasChanged = false } =
    found.workflow && kind.usesConnection
      ? await readPauses(ports, archive, found.workflow, {
          workload,
          seals,
          attempt,
          connection,
        })
      : {};
  const environment = findEnvironment(ports.store, workload.metadata.namespace);
  const run =
    found.workflow &&
    readRun(found.workflow, { ...workload, spec }, template, {
      kind,
      connection,
      environment: environment?.data,
      attempt: external?.attempt,
      pauses,
    });
  return { kind, pauses, hasChanged, environment, run };
}
