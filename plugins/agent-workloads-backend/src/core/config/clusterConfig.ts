import { z } from 'zod';
import { DNS_LABEL, file, flag, httpUrl, strict, text } from './configValues';

export type ClusterAccess =
  | { kind: 'kubeconfig'; path: string; context?: string }
  | { kind: 'inCluster' }
  | {
      kind: 'token';
      url: string;
      serviceAccountToken: string;
      caData?: string;
      skipTLSVerify: boolean;
    };

/** The service account that provisions in a cluster. Tokens are for the cluster's own API server. */
export type ProvisionerAccess =
  | { kind: 'kubeconfig'; path: string; context?: string }
  | { kind: 'token'; token: string }
  | { kind: 'tokenFile'; path: string };

export interface ArgoServerConfig {
  url: string;
  /** If absent, the backend uses its own service account. */
  token?: { value: string } | { file: string };
  caData?: string;
  insecureSkipVerify: boolean;
  resolveGates: 'offloaded' | 'all';
}

export interface ClusterConfig {
  name: string;
  access: ClusterAccess;
  /** Set if the backend reaches nodes or gates through Argo's own server. */
  argoServer?: ArgoServerConfig;
  /** Absent if the backend provisions nothing there. */
  provisioner?: ProvisionerAccess;
}

/** How many of the values are set. */
const countDefined = (...values: unknown[]) =>
  values.filter(value => value !== undefined).length;

const argoServerSchema = strict({
  url: httpUrl.transform(url => url.replace(/\/+$/, '')),
  token: text.optional(),
  tokenFile: file.optional(),
  caData: text.optional(),
  insecureSkipVerify: flag,
  resolveGates: z
    .enum(['offloaded', 'all'], 'must be one of offloaded, all')
    .default('offloaded'),
})
  .refine(
    ({ url, insecureSkipVerify }) =>
      insecureSkipVerify || url.startsWith('https:'),
    {
      path: ['url'],
      message:
        'must be an https URL, because the backend sends a token with every request. To allow http, set insecureSkipVerify: true',
    },
  )
  .refine(
    ({ token, tokenFile }) => countDefined(token, tokenFile) < 2,
    'must have only one of token and tokenFile',
  )
  .transform(({ token, tokenFile, ...server }): ArgoServerConfig => ({
    ...server,
    ...(token && { token: { value: token } }),
    ...(tokenFile && { token: { file: tokenFile } }),
  }));

const provisionerSchema = strict({
  kubeconfig: file.optional(),
  context: text.optional(),
  serviceAccountToken: text.optional(),
  tokenFile: file.optional(),
})
  .refine(
    ({ kubeconfig, serviceAccountToken, tokenFile }) =>
      countDefined(kubeconfig, serviceAccountToken, tokenFile) === 1,
    'must have exactly one of kubeconfig, serviceAccountToken and tokenFile',
  )
  .refine(({ context, kubeconfig }) => !context || kubeconfig, {
    path: ['context'],
    message: 'needs kubeconfig, which is not set',
  })
  .transform((account): ProvisionerAccess => {
    const { kubeconfig, context, serviceAccountToken } = account;
    if (kubeconfig) return { kind: 'kubeconfig', path: kubeconfig, context };
    return serviceAccountToken
      ? { kind: 'token', token: serviceAccountToken }
      : { kind: 'tokenFile', path: account.tokenFile ?? '' };
  });

export const clusterSchema = z
  .object({
    name: text.regex(DNS_LABEL, 'must be a DNS label'),
    kubeconfig: file.optional(),
    context: text.optional(),
    inCluster: flag,
    url: httpUrl.optional(),
    serviceAccountToken: text.optional(),
    caData: text.optional(),
    skipTLSVerify: flag,
    argoServer: argoServerSchema.optional(),
    provisioner: provisionerSchema.optional(),
  })
  .refine(
    ({ kubeconfig, inCluster, url }) =>
      countDefined(kubeconfig, url) === (inCluster ? 0 : 1),
    'must have exactly one of kubeconfig, inCluster: true, and url. A key is left out if its environment variable is not set',
  )
  .refine(({ url, serviceAccountToken }) => !url || serviceAccountToken, {
    path: ['serviceAccountToken'],
    message: 'is missing',
  })
  .transform((cluster): ClusterConfig => {
    const { name, argoServer, provisioner } = cluster;
    return { name, access: toClusterAccess(cluster), argoServer, provisioner };
  });

function toClusterAccess(cluster: {
  kubeconfig?: string;
  context?: string;
  url?: string;
  serviceAccountToken?: string;
  caData?: string;
  skipTLSVerify: boolean;
}): ClusterAccess {
  const { kubeconfig, context, url, serviceAccountToken = '' } = cluster;
  if (kubeconfig) return { kind: 'kubeconfig', path: kubeconfig, context };
  if (!url) return { kind: 'inCluster' };
  const { caData, skipTLSVerify } = cluster;
  return { kind: 'token', url, serviceAccountToken, caData, skipTLSVerify };
}
