import type { Live } from './workloads';

const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
/** Only Argo's own settings make the root of these read-only. */
const ARGO_CONTAINERS = ['init', 'wait'];

/** Returns the security and resource requirements that a run's pod violates. */
export function listPodViolations({ metadata, spec }: Live): string[] {
  const containers: Live[] = [
    ...(spec.initContainers ?? []),
    ...spec.containers,
  ];
  return containers
    .flatMap(container => listContainerViolations(container, spec))
    .concat(
      spec.automountServiceAccountToken === false ? [] : ['mounts a token'],
    )
    .map(violation => `${metadata.name} ${violation}`);
}

function listContainerViolations(container: Live, spec: Live): string[] {
  const { name, resources, securityContext, volumeMounts } = container;
  const security = { ...spec.securityContext, ...securityContext };
  const checks = [
    ['requests cpu', resources?.requests?.cpu],
    ['requests memory', resources?.requests?.memory],
    ['limits cpu', resources?.limits?.cpu],
    ['limits memory', resources?.limits?.memory],
    [
      'has a read-only root',
      security.readOnlyRootFilesystem || ARGO_CONTAINERS.includes(name),
    ],
    ['runs as non-root', security.runAsNonRoot && security.runAsUser !== 0],
    [
      'disallows privilege escalation',
      security.allowPrivilegeEscalation === false,
    ],
    ['drops all capabilities', security.capabilities?.drop?.includes('ALL')],
    [
      'has a seccomp profile',
      security.seccompProfile?.type === 'RuntimeDefault',
    ],
    [
      'mounts no service account token',
      name !== 'main' ||
        !(volumeMounts ?? []).some(({ mountPath }: Live) =>
          mountPath.startsWith(TOKEN_PATH),
        ),
    ],
  ];
  return checks
    .filter(([, isMet]) => !isMet)
    .map(([rule]) => `container ${name}: not "${rule}"`);
}
