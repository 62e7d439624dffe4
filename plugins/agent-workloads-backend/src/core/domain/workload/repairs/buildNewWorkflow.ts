import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CronWorkflow } from '../../argo/cronWorkflow';
import type { Workflow } from '../../argo/types';
import { TRIGGER_LABELS } from '../../run/triggerLabels';
import { toKubeTimestamp } from '../../time';
import { INSTANCE_ID_LABEL } from '../launch/buildWorkflow';

const ARGO = 'workflows.argoproj.io';
const OUR_KEY = /^([^/]*\.)?agent-workloads\.io\//;
const NOT_RESUBMITTED = ['phase', 'completed', 'workflow-archiving-status'].map(
  name => `${ARGO}/${name}`,
);

/** The Workflow of `argo submit --from cronwf/NAME`, without its name and its creator. */
export function buildSubmittedWorkflow(
  cron: CronWorkflow,
  now: Date,
): Workflow {
  const { apiVersion, metadata, spec } = cron;
  const { namespace, name, uid } = metadata;
  const { labels, annotations, finalizers } = spec?.workflowMetadata ?? {};
  const instanceID = metadata.labels?.[INSTANCE_ID_LABEL];
  const owner = { apiVersion, kind: cron.kind, name, uid };
  return toNewWorkflow(
    apiVersion,
    { ...spec?.workflowSpec },
    {
      namespace,
      generateName: `${name}-`,
      labels: {
        ...(instanceID !== undefined && { [INSTANCE_ID_LABEL]: instanceID }),
        [TRIGGER_LABELS.cronWorkflow]: name,
        ...labels,
      },
      annotations: {
        [`${ARGO}/scheduled-time`]: toKubeTimestamp(now),
        ...annotations,
      },
      finalizers: finalizers?.filter(key => !OUR_KEY.test(key)),
      ownerReferences: [
        { ...owner, controller: true, blockOwnerDeletion: true },
      ],
    },
  );
}

/** The Workflow of `argo resubmit NAME`, without its name and its creator. */
export function buildResubmittedWorkflow(failed: Workflow): Workflow {
  const { namespace, name, generateName, annotations, ownerReferences } =
    failed.metadata;
  const labels = Object.entries(failed.metadata.labels ?? {}).filter(
    ([key]) => !NOT_RESUBMITTED.includes(key),
  );
  return toNewWorkflow(failed.apiVersion, withoutShutdown(failed.spec), {
    namespace,
    generateName: generateName || `${name}-`,
    labels: {
      ...Object.fromEntries(labels),
      [`${ARGO}/resubmitted-from-workflow`]: name,
    },
    annotations,
    ownerReferences,
  });
}

/** Early versions of Argo terminated a run with a deadline of zero. */
export function withoutShutdown(spec: Workflow['spec']): Workflow['spec'] {
  const { shutdown: _shutdown, activeDeadlineSeconds, ...rest } = spec;
  return activeDeadlineSeconds ? { ...rest, activeDeadlineSeconds } : rest;
}

function toNewWorkflow(
  apiVersion: string,
  spec: Workflow['spec'],
  metadata: Partial<ObjectMeta>,
): Workflow {
  const withoutOurs = (all: Record<string, string> = {}) =>
    Object.fromEntries(
      Object.entries(all).filter(([key]) => !OUR_KEY.test(key)),
    );
  return {
    apiVersion,
    kind: 'Workflow',
    // The API server adds the rest.
    metadata: {
      ...metadata,
      name: '',
      labels: withoutOurs(metadata.labels),
      annotations: withoutOurs(metadata.annotations),
    } as ObjectMeta,
    spec,
  };
}
