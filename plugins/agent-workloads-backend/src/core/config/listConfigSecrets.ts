import type { AgentWorkloadsConfig } from './readConfig';

/** A user name such as `postgres` is an ordinary word in values and logs. */
const USER_KEYS = ['user', 'username'];

/** All secret values of the config, except the integrity key, which may be in a file. */
export function listConfigSecrets(config: AgentWorkloadsConfig): string[] {
  const { clusters, policy, provisioning, artifacts } = config;
  return [
    ...clusters.flatMap(({ access, argoServer, provisioner }) => [
      access.kind === 'token' && access.serviceAccountToken,
      argoServer?.token &&
        'value' in argoServer.token &&
        argoServer.token.value,
      provisioner?.kind === 'token' && provisioner.token,
    ]),
    policy.opa?.token,
    ...config.approvals.webhooks.map(({ secret }) => secret),
    artifacts.s3?.credentials?.secretAccessKey,
    ...artifacts.stores.map(({ s3 }) => s3.credentials?.secretAccessKey),
    // Environments get these, e.g. the key of a model.
    ...Object.values(provisioning.secrets).flatMap(secret =>
      Object.entries(secret)
        .filter(([key]) => !USER_KEYS.includes(key))
        .map(([, value]) => value),
    ),
  ].filter(value => typeof value === 'string');
}
