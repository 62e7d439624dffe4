import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createRunMask } from '../../core/api/masking/createRunMask';
import { readArgoTitle } from '../../core/domain/argo/argoTitle';
import {
  readScheduledTime,
  SCHEDULED_TIME_ANNOTATION,
} from '../../core/domain/argo/scheduledTime';
import type { Workflow } from '../../core/domain/argo/types';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { KUBERNETES_ID_LABEL } from '../../core/domain/run/kubernetesId';
import { listRunParameters } from '../../core/domain/run/runParameters';
import { TRIGGER_LABELS } from '../../core/domain/run/triggerLabels';
import {
  getExternalWorkloadName,
  listSeriesNames,
} from '../../core/domain/workload/externalRun';
import type { NewWorkload } from '../../core/kube/storedObjects';
import { readCreator } from './creator';

const OBJECT_NAME = /^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$/;

/** The workload that follows a Workflow. `authors` are the users who may have started it. */
export function buildExternalWorkload(
  workflow: Workflow,
  { owner }: Connection,
  {
    authors,
    isImported,
    timeZone,
  }: { authors: readonly string[]; isImported?: boolean; timeZone?: string },
): NewWorkload {
  const { namespace, name, uid } = workflow.metadata;
  const { email, username, subject } = readCreator(workflow);
  const creator = email ?? username ?? subject;
  // Argo fills parameters into a title that comes from `workflowMetadata`.
  const mask = createRunMask([], listRunParameters(workflow) ?? []);
  const copiedLabels = [
    ...Object.values(TRIGGER_LABELS),
    ...(workflow.metadata.labels?.[TRIGGER_LABELS.cronWorkflow]
      ? [KUBERNETES_ID_LABEL]
      : []),
  ];
  const labels = Object.fromEntries(
    Object.entries(workflow.metadata.labels ?? {}).filter(([key]) =>
      copiedLabels.includes(key),
    ),
  );
  const scheduledTime = readScheduledTime(workflow.metadata);
  const annotations = {
    ...(scheduledTime && { [SCHEDULED_TIME_ANNOTATION]: scheduledTime }),
    ...(scheduledTime && timeZone && { [ANNOTATIONS.timeZone]: timeZone }),
    ...(authors.length > 0 && { [ANNOTATIONS.authors]: authors.join(',') }),
    ...(isImported && { [ANNOTATIONS.imported]: 'true' }),
  };
  return {
    metadata: {
      namespace,
      name: getExternalWorkloadName({ name, uid }),
      ...(Object.keys(labels).length > 0 && { labels }),
      ...(Object.keys(annotations).length > 0 && { annotations }),
    },
    spec: {
      objective: readArgoTitle(workflow.metadata, mask) ?? name,
      owner,
      orchestration: {
        workflowTemplateRef: {
          name: getPipelineName(workflow),
          kind: workflow.spec.workflowTemplateRef?.clusterScope
            ? 'ClusterWorkflowTemplate'
            : 'WorkflowTemplate',
        },
        workflowRef: { name, uid, ...(creator && { creator }) },
      },
      approval: { mode: 'Manual', onTimeout: 'Hold' },
    },
  };
}

/** Lists and emergency stops group runs by this name, so runs without a template take what their series has in common. */
export function getPipelineName(workflow: Workflow): string {
  return (
    listSeriesNames(workflow).find(name => OBJECT_NAME.test(name)) ??
    workflow.metadata.name
  );
}
