/** How the backend reaches the cluster as the shipped service account. */
import { formatPrintCommand } from '../contents';
import {
  SHIPPED_ACCOUNT,
  SYSTEM_NAMESPACE as NAMESPACE,
  TOKEN_SECRET as SECRET,
} from './identity';
import { hasSubject } from './planInstallation';
import { getErrorMessage } from '../text';
import type { Variables } from '../app/secrets';
import type { Kubectl, Subject } from './Kubectl';

/** Says why an existing installation has no token to read. */
export function findTokenProblem(
  kubectl: Kubectl,
  subjects: Subject[],
): string | undefined {
  const names = subjects.map(
    ({ kind, name, namespace }) =>
      `${kind} ${namespace ? `${namespace}/` : ''}${name}`,
  );
  if (!hasSubject(subjects, SHIPPED_ACCOUNT))
    return `In this cluster, the backend is ${names.join(
      ', ',
    )}. If Backstage's pod runs as that account, pass --service-account NAMESPACE/NAME. Otherwise pass its kubeconfig with --kubeconfig FILE. See "Use cloud identities" in docs/how-to/clusters.md.`;
  if (kubectl.get('secret', SECRET, NAMESPACE)) return undefined;
  const print = formatPrintCommand('install/approvals-only/token.yaml');
  return `The backend's service account has no token in this cluster. Pass a kubeconfig for it with --kubeconfig FILE, or first run \`${print} | kubectl apply -f -\`.`;
}

export function readCredentials(kubectl: Kubectl, prefix: string): Variables {
  kubectl.run("get the backend's token", [
    'wait',
    `secret/${SECRET}`,
    `--namespace=${NAMESPACE}`,
    '--for=jsonpath={.data.token}',
    '--timeout=60s',
  ]);
  const { token = '', 'ca.crt': clusterCa } =
    kubectl.get('secret', SECRET, NAMESPACE)?.data ?? {};
  // The context's CA fits its address, which may be a load balancer with a public certificate.
  const ca = kubectl.skipsTlsCheck ? clusterCa : kubectl.caData;
  return {
    [`${prefix}_URL`]: kubectl.server,
    ...(ca && { [`${prefix}_CA`]: ca }),
    [`${prefix}_TOKEN`]: Buffer.from(token, 'base64').toString(),
  };
}

function isAccepted(kubectl: Kubectl, token: string): boolean {
  const review = kubectl.run(
    'check the saved token',
    [
      'create',
      '--raw',
      '/apis/authentication.k8s.io/v1/tokenreviews',
      '-f',
      '-',
    ],
    JSON.stringify({
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenReview',
      spec: { token },
    }),
  );
  return JSON.parse(review).status?.authenticated === true;
}

/** Finds out whether the saved token still works, and if not, whether the cluster has one to replace it. */
export function checkToken(
  kubectl: Kubectl,
  prefix: string | undefined,
  known: Variables,
  subjects: Subject[],
): { renews: boolean; notes: string[] } {
  const name = `${prefix}_TOKEN`;
  const token = prefix && known[name];
  try {
    if (!token || isAccepted(kubectl, token))
      return { renews: false, notes: [] };
    const problem = findTokenProblem(kubectl, subjects);
    const advice =
      problem ?? 'This saves the current one. Give it to production too.';
    return {
      renews: !problem,
      notes: [`The cluster no longer accepts ${name}. ${advice}`],
    };
  } catch (error) {
    return {
      renews: false,
      notes: [`${name} wasn't checked. ${getErrorMessage(error)}`],
    };
  }
}
