/** Who the backend and the provisioner are in the manifests. */

import type { KubeObject, Subject } from './Kubectl';
/** What replaces each shipped service account, by its name. */
export type Identities = Record<string, Subject | undefined>;

export const SYSTEM_NAMESPACE = 'agent-workloads-system';
export const ACCOUNT = 'agent-workloads-portal';
export const PROVISIONER = 'agent-workloads-provisioner';
export const TOKEN_SECRET = 'agent-workloads-portal-token';
export const SHIPPED_ACCOUNT: Subject = {
  kind: 'ServiceAccount',
  name: ACCOUNT,
  namespace: SYSTEM_NAMESPACE,
};

/** The names of all the backend's roles start with that of its account. */
export const isBackendBinding = ({ roleRef }: KubeObject): boolean =>
  `${roleRef?.name}-`.startsWith(`${ACCOUNT}-`);

export function toUser({ kind, name, namespace }: Subject): string {
  if (kind === 'ServiceAccount')
    return `system:serviceaccount:${namespace}:${name}`;
  return kind === 'User' ? name : `${kind} ${name}`;
}

const toShippedUser = (name: string): string =>
  toUser({ kind: 'ServiceAccount', name, namespace: SYSTEM_NAMESPACE });

/** Replaces the shipped accounts in bindings and admission policies, as install/identities does. */
export function withIdentities(
  object: KubeObject,
  identities: Identities,
): KubeObject {
  const replaced = Object.entries(identities).flatMap(([name, subject]) =>
    subject ? [{ user: toShippedUser(name), subject }] : [],
  );
  if (object.subjects)
    return {
      ...object,
      subjects: object.subjects.map(
        one =>
          replaced.find(({ user }) => user === toUser(one))?.subject ?? one,
      ),
    };
  if (object.kind !== 'ValidatingAdmissionPolicy') return object;
  return JSON.parse(JSON.stringify(object), (_, value) =>
    typeof value === 'string'
      ? replaced.reduce(
          (text, { user, subject }) =>
            text.split(`'${user}'`).join(`'${toUser(subject)}'`),
          value,
        )
      : value,
  );
}
