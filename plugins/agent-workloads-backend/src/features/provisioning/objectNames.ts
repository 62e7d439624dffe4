import { createHash } from 'node:crypto';

/** Names of namespaces: DNS labels. */
export const NAMESPACE_NAME = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** Names of most objects: DNS subdomains. RBAC allows more, but no environment needs that. */
export const OBJECT_NAME = /^(?=.{1,253}$)[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/;

/** The field manager that all platform engineers share. */
export const PLATFORM_MANAGER = 'agent-workloads-scaffolder';

/** The API server's limit. */
const MAX_FIELD_MANAGER_LENGTH = 128;

/** The field manager of one person. The API server protects its fields from other people. */
export function getUserFieldManager(userEntityRef: string): string {
  const ref = userEntityRef.toLocaleLowerCase('en-US');
  return ref.length <= MAX_FIELD_MANAGER_LENGTH
    ? ref
    : createHash('sha256').update(ref).digest('hex');
}

/** Whether the provisioner uses this field manager when it applies for a person. */
export const isBackendFieldManager = (manager: string): boolean =>
  manager === PLATFORM_MANAGER || /^(user:|[0-9a-f]{64}$)/.test(manager);
