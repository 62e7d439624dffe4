import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { parseJson } from '../parseJson';
import type { WorkflowTemplate } from '../argo/types';

const valuesSchema = z.record(z.string(), z.string());

/** The values that the launch form starts with. Undefined if the annotation has none that are valid. */
export function readPreselected({
  metadata,
}: WorkflowTemplate): Map<string, string> | undefined {
  const { data } = valuesSchema.safeParse(
    parseJson(metadata.annotations?.[ANNOTATIONS.preselected]),
  );
  return data && new Map(Object.entries(data));
}
