import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoTemplate } from '../argo/types';
import { isRecord } from '../isRecord';
import { truncate } from '../text';

const MAX_TITLE_LENGTH = 80;

/**
 * The title of a template's steps. Argo's `display-name` annotation can't serve as one, because it replaces the name
 * under which policies and evidence find a step's outputs.
 */
export function readStepTitle(
  template: ArgoTemplate | undefined,
): string | undefined {
  const annotations = template?.annotations;
  const title = isRecord(annotations) && annotations[ANNOTATIONS.title];
  if (typeof title !== 'string') return undefined;
  return truncate(title.trim(), MAX_TITLE_LENGTH) || undefined;
}

/** The template as it would be without a title. */
export function omitStepTitle(template: ArgoTemplate): ArgoTemplate {
  if (readStepTitle(template) === undefined) return template;
  const { annotations, ...rest } = template;
  const { [ANNOTATIONS.title]: _title, ...others } = Object(annotations);
  return Object.keys(others).length > 0
    ? { ...rest, annotations: others }
    : rest;
}
