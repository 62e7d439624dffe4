import {
  ANNOTATIONS,
  type AgentWorkloadSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import type { AgentRequest } from '../contract/agentFiles';
import type { WorkflowTemplate } from '../argo/types';

/** The catalog entity that an attempt works on, as the catalog described it when the attempt started. */
export type Target = NonNullable<AgentRequest['target']>;

/** The parameter that names a pipeline's target. Undefined if the pipeline works on no catalog entity. */
export function getTargetParameter(
  template: Pick<WorkflowTemplate, 'metadata'> | undefined,
): string | undefined {
  return template?.metadata.annotations?.[ANNOTATIONS.targetParameter];
}

/** The full ref of the entity that a workload asks for. Undefined if it names none, or not with a valid ref. */
export function getTargetRef(
  template: WorkflowTemplate | undefined,
  { orchestration }: Pick<AgentWorkloadSpec, 'orchestration'>,
): string | undefined {
  const name = getTargetParameter(template);
  if (name === undefined) return undefined;
  const declared = template?.spec.arguments?.parameters?.find(
    parameter => parameter.name === name,
  );
  const ref =
    orchestration.parameters?.[name] ?? declared?.value ?? declared?.default;
  return ref === undefined ? undefined : normalizeTargetRef(String(ref));
}

/** The ref as the catalog stores it: `Shop` is `component:default/shop`. Undefined if it is invalid. */
export function normalizeTargetRef(ref: string): string | undefined {
  const trimmed = ref.trim();
  if (trimmed.length > 191 || !/^(\w+:)?([\w.-]+\/)?[\w.-]+$/.test(trimmed))
    return undefined;
  return stringifyEntityRef(
    parseEntityRef(trimmed, {
      defaultKind: 'component',
      defaultNamespace: 'default',
    }),
  );
}
