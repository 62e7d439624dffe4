import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isBackendFieldManager, isManualEditManager } from '../fieldManagers';
import { isRecord } from '../isRecord';
import {
  isPartOfEnvironment,
  listPipelineManagers,
  type ManagedPipeline,
} from './findPipelineManager';

/** Records a handover. The owner alone doesn't show one, because an author may create a pipeline for another team. */
export const HANDED_OVER_ANNOTATION = 'agent-workloads.io/handed-over';

const OWNER_FIELD = ['f:metadata', 'f:annotations', `f:${ANNOTATIONS.owner}`];

/** The `fieldsV1` of a manager that has only set the owner. */
export const OWNER_FIELD_SET = OWNER_FIELD.reduceRight<object>(
  (inner, key) => ({ [key]: inner }),
  {},
);

/** Whether an entry of `managedFields` includes the owner annotation. */
export function managesOwner({ fieldsV1 }: { fieldsV1?: unknown }): boolean {
  return isRecord(
    OWNER_FIELD.reduce<unknown>(
      (fields, key) => (isRecord(fields) ? fields[key] : undefined),
      fieldsV1,
    ),
  );
}

/** Whether a governor, or somebody with access to the cluster, has given the pipeline another owner. */
export function isHandedOver(pipeline: ManagedPipeline): boolean {
  const { annotations, managedFields = [] } = pipeline.metadata;
  if (isPartOfEnvironment(pipeline)) return false;
  if (annotations?.[HANDED_OVER_ANNOTATION] === 'true') return true;
  const setters = managedFields
    .filter(managesOwner)
    .map(({ manager = '' }) => manager);
  // An edit manages only what it changed. Any other writer changed the owner if the author has lost the field.
  return (
    setters.some(
      name => isManualEditManager(name) && name !== 'kubectl-create',
    ) ||
    (setters.length > 0 &&
      !setters.some(isBackendFieldManager) &&
      listPipelineManagers(pipeline).some(isBackendFieldManager))
  );
}

/** Whether a change names another owner. An environment's own pipeline stays with the platform engineers. */
export function isHandover(
  before: ManagedPipeline,
  after: ManagedPipeline,
): boolean {
  return !isPartOfEnvironment(after) && readOwner(before) !== readOwner(after);
}

function readOwner({ metadata }: ManagedPipeline): string {
  const owner = metadata.annotations?.[ANNOTATIONS.owner]?.trim() ?? '';
  try {
    return stringifyEntityRef(parseEntityRef(owner, { defaultKind: 'group' }));
  } catch {
    return owner;
  }
}
