import {
  ENVIRONMENT_SERVICES,
  readEnvironmentValue,
  SECRET_SOURCES,
  secretCommand,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getSharedValues } from '../../../core/config/provisioningConfig';
import { getErrorMessage } from '../../../core/domain/text';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { findEnvironment } from '../../../core/kube/templates';
import type { TrialRecord } from '../../../core/storage/TrialStore';
import type { ProvisioningServices } from '../services';
import { usesPlatformService } from '../apply/planSecretWrite';
import {
  digestSecretValues,
  matchesSecretDigest,
  readSecretDigests,
} from '../apply/secretDigests';
import { getNamespaceSecrets } from '../apply/secretValues';
import { skippedCheck } from './environmentChecks';

type Context = Pick<ProvisioningServices, 'config' | 'sealer'>;
interface Environment {
  store: ClusterStore;
  namespace: string;
}

/** The platform's keys for the shared services that an environment uses, with the Secret that each belongs in. */
function listPlatformKeys(context: Context, { store, namespace }: Environment) {
  const environment = findEnvironment(store, namespace)?.data ?? {};
  const sharedValues = getSharedValues(context, store.name);
  const entries = Object.entries(
    getNamespaceSecrets(context.config.provisioning, namespace),
  );
  return ENVIRONMENT_SERVICES.filter(
    service =>
      usesPlatformService(service, { environment, sharedValues }) &&
      !(service.name === 's3' && environment.s3_credentials_url),
  ).flatMap(({ name, title }) => {
    const source = readEnvironmentValue(sharedValues, `secrets.${name}`);
    return entries
      .filter(([entry]) => source === SECRET_SOURCES.configPrefix + entry)
      .map(([entry, values]) => ({
        secret: { namespace, name: `agent-workloads-${name}` },
        title,
        entry,
        values,
      }));
  });
}

/** What a trial run records, by the name of the Secret. It stays in the database. */
export function digestPlatformKeys(
  context: Context,
  environment: Environment,
): Record<string, string> {
  return Object.fromEntries(
    listPlatformKeys(context, environment).map(({ secret, values }) => [
      secret.name,
      digestSecretValues(context.sealer, secret, values),
    ]),
  );
}

/** The platform's keys at the last trial run that passed. Empty if it didn't record them, and undefined if none has passed. */
export function readTestedKeys(
  trial: TrialRecord | undefined,
): TrialRecord['testedKeys'] {
  const hasPassed =
    trial && !trial.running && trial.checks.every(({ healthy }) => healthy);
  return trial?.testedKeys ?? (hasPassed ? {} : undefined);
}

/**
 * The Secrets that no update renews, and that no trial run has passed with since the platform's key changed. Their
 * values aren't compared, because a team may have its own account on a shared service.
 */
export function listUntestedSecrets(
  context: Context,
  environment: Environment,
  trial: TrialRecord | undefined,
) {
  const tested = readTestedKeys(trial);
  if (!tested) return [];
  const { store, namespace } = environment;
  const filled = readSecretDigests(findEnvironment(store, namespace)) ?? {};
  return listPlatformKeys(context, environment)
    .filter(({ secret }) => !filled[secret.name] || filled[secret.name]?.kept)
    .filter(
      ({ secret, values }) =>
        !matchesSecretDigest(
          context.sealer,
          secret,
          values,
          tested[secret.name],
        ),
    )
    .map(key => ({ ...key, isKnownChange: key.secret.name in tested }));
}

/** Says what to do about each of those Secrets. */
export async function checkUntestedSecrets(
  services: Context & Pick<ProvisioningServices, 'trials'>,
  environment: Environment,
): Promise<SetupLine[]> {
  const { store, namespace } = environment;
  if (listPlatformKeys(services, environment).length === 0) return [];
  try {
    const found = await store.network.readNamespace(namespace);
    const trial = found && (await services.trials.get(found.metadata.uid));
    return listUntestedSecrets(services, environment, trial).map(
      ({ secret: { name }, title, entry, values, isKnownChange }) => {
        const keys = Object.keys(values);
        const cure = secretCommand(namespace, { name, keys }, { exists: true });
        const change = isKnownChange ? 'has changed' : 'may have changed';
        return {
          what: `The Secret ${name} may hold an old key`,
          healthy: !isKnownChange,
          ...(!isKnownChange && { warning: true }),
          reason: `The key for the platform's ${title} ${change} since the last trial run that passed, and Backstage doesn't renew this Secret. If it holds that key, give it the values of agentWorkloads.provisioning.secrets.${entry}, wherever you manage it. Then select "Test" under Pipelines`,
          ...(cure && isKnownChange && { cure: [cure] }),
        };
      },
    );
  } catch (error) {
    return [skippedCheck(getErrorMessage(error), "The platform's keys")];
  }
}
