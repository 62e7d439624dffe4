import { parseDocument } from 'yaml';
import { secretsIn } from '../../core/domain/pipeline/lint';
import { OBJECT_STORE_SECRET } from '../../core/kube/objectStoreCredentials';

/** The ConfigMap that says where Argo stores the logs and files of an environment. */
export const ARGO_CONFIGMAP = 'artifact-repositories';

/** The keys that Argo reads from the Secret of the object store. Undefined if the ConfigMap has no YAML. */
export function keysForArgo(
  configMap: Record<string, unknown> | undefined,
): string[] | undefined {
  const { default: text = '' } = (configMap?.data ?? {}) as {
    default?: string;
  };
  const document = parseDocument(text);
  if (document.errors.length > 0) return undefined;
  return secretsIn(document.toJS(), '')
    .filter(({ name }) => name === OBJECT_STORE_SECRET)
    .flatMap(({ keys }) => keys);
}
