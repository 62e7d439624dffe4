import { parseDocument } from 'yaml';
import { findSecretReferences } from '../../../core/domain/pipeline/lint/secrets';
import { OBJECT_STORE_SECRET } from '../../../core/kube/parseObjectStoreSecret';

/** The ConfigMap that says where Argo stores the logs and files of an environment. */
export const ARGO_CONFIGMAP = 'artifact-repositories';

/** The keys that Argo reads from the S3 Secret. Undefined if the ConfigMap has no valid YAML. */
export function listArgoSecretKeys(
  configMap: Record<string, unknown> | undefined,
): string[] | undefined {
  const { default: text = '' } = (configMap?.data ?? {}) as {
    default?: string;
  };
  const document = parseDocument(text);
  if (document.errors.length > 0) return undefined;
  return findSecretReferences(document.toJS(), '')
    .filter(({ name }) => name === OBJECT_STORE_SECRET)
    .flatMap(({ keys }) => keys);
}
