import { formatPrintCommand } from '../contents';
import { ACCOUNT, isBackendBinding } from './identity';
import type { Kubectl } from './Kubectl';
import { hasSubject, type Installation } from './planInstallation';
import { getErrorMessage, quoteForShell } from '../text';

/**
 * Names the connected namespaces that the backend can't use. It binds no role itself, because an upgrade must not
 * give back access that somebody has taken away.
 */
export function checkConnections(
  kubectl: Kubectl,
  entries: Array<{ namespace: string; readOnly?: unknown }>,
  { subjects, changed, rebound }: Installation,
): string[] {
  if (entries.length === 0) return [];
  try {
    const bindings = [
      ...kubectl.list('clusterrolebindings'),
      ...kubectl.list('rolebindings'),
      ...changed,
      ...rebound,
    ].filter(binding =>
      subjects.some(one => hasSubject(binding.subjects, one)),
    );
    return entries.flatMap(({ namespace, readOnly }) => {
      if (namespace.includes('$')) return [];
      if (namespace.includes('*'))
        return bindings.some(
          ({ metadata, roleRef }) =>
            !metadata.namespace &&
            /-(patterns|environment)$/.test(roleRef?.name ?? ''),
        )
          ? []
          : `The pattern ${namespace} needs its role. Run \`${formatPrintCommand('install/connected-patterns.yaml')} | kubectl apply -f -\`, and then this command again.`;
      const roles = ['connected', 'environment', readOnly && 'read-only'];
      // What a role of the team's own allows is for Setup to find out.
      const isBound = bindings.some(binding =>
        isBackendBinding(binding)
          ? (binding.metadata.namespace ?? namespace) === namespace &&
            roles.some(role => binding.roleRef?.name === `${ACCOUNT}-${role}`)
          : binding.metadata.namespace === namespace,
      );
      if (isBound) return [];
      return kubectl.get('namespace', namespace)
        ? `The backend lacks its role in ${namespace}. To bind it, run the installer with --context ${quoteForShell(
            kubectl.context,
          )} --connect ${namespace}.`
        : `The connected namespace ${namespace} doesn't exist. Create it and connect it again, or remove its entry from connectedNamespaces.`;
    });
  } catch (error) {
    return [
      `The connected namespaces weren't checked. ${getErrorMessage(error)}`,
    ];
  }
}
