import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { normalizeTemplateRef } from '../../../core/domain/actions/templateRef';
import { readPlatformRecord } from './readPlatformRecord';

/** The software template that updates an environment. Those from 0.7.0 or earlier recorded none. */
export function getEnvironmentTemplate(
  configMap: { metadata: Pick<ObjectMeta, 'annotations'> } | undefined,
): string {
  return (
    normalizeTemplateRef(readPlatformRecord(configMap)?.template) ??
    'template:default/pipeline-environment'
  );
}
