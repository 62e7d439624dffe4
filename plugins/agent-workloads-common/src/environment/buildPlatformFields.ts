import type { PlatformValues } from './platformValues';

const INSTANCE_ID_LABEL = 'workflows.argoproj.io/controller-instanceid';
const SKIP_CONTAINERS = 'eks.amazonaws.com/skip-containers';

const omitEmpty = (fields: Record<string, object>) =>
  Object.fromEntries(
    Object.entries(fields).filter(([, value]) => Object.keys(value).length > 0),
  );

/** Converts the platform's rules to labels and spec fields for the WorkflowTemplate of a team's own agent. @internal */
export function buildPlatformFields(values: PlatformValues): {
  labels: Record<string, string>;
  spec: Record<string, unknown>;
} {
  const labels = { ...values.labels };
  if (values.instanceID) labels[INSTANCE_ID_LABEL] = values.instanceID;
  const annotations = { ...values.annotations };
  // As with static keys, only Argo's containers get access to the bucket.
  if (values.s3Identity)
    annotations[SKIP_CONTAINERS] = [annotations[SKIP_CONTAINERS], 'main']
      .filter(Boolean)
      .join(',');
  const spec = omitEmpty({
    podMetadata: omitEmpty({ labels: values.labels, annotations }),
    imagePullSecrets: values.imagePullSecrets.map(source => ({
      name: source.replace(/^config:/, ''),
    })),
    nodeSelector: values.nodeSelector,
    tolerations: values.tolerations,
    securityContext: values.omitUserIds
      ? { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } }
      : {},
  });
  return { labels, spec };
}
