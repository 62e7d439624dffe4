import { sha256Hex } from './digest';

/** The field manager that all platform engineers share. */
export const PLATFORM_MANAGER = 'agent-workloads-scaffolder';

/** The API server's limit. */
const MAX_FIELD_MANAGER_LENGTH = 128;

/** The managers of kubectl's commands that change one thing. */
const KUBECTL_EDIT_MANAGER =
  /^kubectl-(edit|patch|set|label|annotate|scale|replace|create)$/;

/** The field manager of one person. The API server protects its fields from other people. */
export function getUserFieldManager(userEntityRef: string): string {
  const ref = userEntityRef.toLocaleLowerCase('en-US');
  return ref.length <= MAX_FIELD_MANAGER_LENGTH ? ref : sha256Hex(ref);
}

/** Whether the provisioner uses this field manager when it applies for a person. */
export const isBackendFieldManager = (manager: string): boolean =>
  manager === PLATFORM_MANAGER || /^(user:|[0-9a-f]{64}$)/.test(manager);

export const isManualEditManager = (manager: string): boolean =>
  KUBECTL_EDIT_MANAGER.test(manager);
