import { InputError } from '@backstage/errors';
import {
  ANNOTATIONS,
  type BatchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { generateWorkloadName } from '../../core/api/launch/buildLaunchSpec';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import { sha256Hex } from '../../core/domain/digest';
import { listTemplateParameters } from '../../core/domain/pipeline/connected/templateParameters';
import { listUserParameters } from '../../core/domain/pipeline/preflightParameters';
import {
  getTargetParameter,
  normalizeTargetRef,
} from '../../core/domain/pipeline/target';
import type { BatchRecord } from './BatchStore';

/** Validates what all targets share, and names their workloads. The launcher validates each target. */
export function defineBatch(
  id: string,
  { launch, targets }: BatchRequest,
  pipeline: WorkflowTemplate | undefined,
): Pick<BatchRecord, 'launch' | 'defaults' | 'targetParameter' | 'targets'> {
  const targetParameter = getTargetParameter(pipeline);
  if (!pipeline || !targetParameter)
    throw new InputError(
      `The namespace ${launch.namespace} has no pipeline ${launch.pipeline.name} that works on a catalog entity. Choose one with the annotation ${ANNOTATIONS.targetParameter}`,
    );
  if (launch.name || launch.jobId || launch.parameters?.[targetParameter])
    throw new InputError(
      `Each target gets its own name, jobId and parameter ${targetParameter}. Remove them from launch`,
    );
  const refs = new Set(targets.map(ref => normalizeTargetRef(ref) ?? ref));
  return {
    launch,
    defaults: listTemplateParameters(pipeline)
      .filter(({ name }) => listUserParameters(pipeline).includes(name))
      .map(({ name, default: value }) => ({ name, value })),
    targetParameter,
    targets: [...refs].map(entityRef => {
      // The id keeps the names of different batches apart, which a short suffix alone wouldn't.
      const entityName = entityRef.replace(/^.*\//, '').slice(0, 37);
      const base = `${entityName}-${id.slice(0, 8)}`;
      const name = generateWorkloadName(base, sha256Hex(entityRef));
      return { entityRef, name };
    }),
  };
}

/** The start of the batch's ID in a name from `defineBatch`. Undefined for a name of another form. */
export function readBatchIdPrefix(workloadName: string): string | undefined {
  return /(?:^|-)([0-9a-f]{8})-\w+$/.exec(workloadName)?.[1];
}
