import { InputError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/**
 * The version of the software template that a task runs, or undefined if the task has no template entity. Throws if the
 * template has none, because nothing could then tell whether its manifests are outdated.
 */
export function readTemplateVersion({
  templateInfo,
}: Pick<ActionContext<{}>, 'templateInfo'>): string | undefined {
  if (!templateInfo?.entity) return undefined;
  const { annotations } = templateInfo.entity.metadata;
  const version = annotations?.[ANNOTATIONS.templateVersion];
  if (version) return version;
  throw new InputError(
    `Nothing was changed, because the software template ${templateInfo.entityRef} has no annotation ${ANNOTATIONS.templateVersion}. Ask an administrator to copy the template again, with its skeleton, from the current release of Agent Workloads. A template that isn't a copy only needs the annotation`,
  );
}
