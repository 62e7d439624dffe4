import { InputError } from '@backstage/errors';
import type { JsonObject, JsonValue } from '@backstage/types';
import {
  ENVIRONMENT_SERVICES,
  PLATFORM_KEYS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toJsonObject } from '../support/jsonObject';

/**
 * Where an environment gets a service: shared by the platform, brought by the user, installed in the environment, or not at all.
 */
export type ServiceSource = 'shared' | 'bring' | 'install' | 'none';

/** Name of a service in templates. */
export type ServiceName = (typeof ENVIRONMENT_SERVICES)[number]['name'];

/** A team's entries add to the platform's, so that shared services stay reachable. */
const MERGED_LISTS = ['serviceNamespaces', 'serviceCidrs'];

/** Forms send empty values for fields that nobody filled in. */
const isFilled = (value: JsonValue | undefined): boolean =>
  value !== undefined &&
  value !== null &&
  value !== '' &&
  !(Array.isArray(value) && value.length === 0);

/**
 * Combines the user's answers with the platform's shared values; answers win, except for the platform's rules. For a
 * shared service, the address and the Secret always come from the platform. For other services, none of the platform's values apply.
 *
 * Throws InputError if the platform does not share a chosen service in that cluster.
 */
export function chooseServices(options: {
  cluster: string;
  answers: JsonObject;
  sources: Partial<Record<ServiceName, ServiceSource>>;
  /** Undefined if the platform shares nothing in the cluster. */
  shared: JsonObject | undefined;
}): JsonObject {
  const { cluster, answers, sources, shared = {} } = options;
  const sharedSecrets = toJsonObject(shared.secrets);
  const teamValues = withoutEmpty(answers);
  for (const key of [...PLATFORM_KEYS, 'testIsolation']) delete teamValues[key];
  const values = { ...withoutServices(shared), ...teamValues };
  for (const key of MERGED_LISTS) {
    const [platform, team] = [shared[key], teamValues[key]];
    if (Array.isArray(platform) && Array.isArray(team))
      values[key] = [...new Set([...platform, ...team])];
  }
  const secrets = withoutEmpty(toJsonObject(answers.secrets));
  for (const service of ENVIRONMENT_SERVICES) {
    const { name } = service;
    const source = sources[name] ?? 'bring';
    values[service.install] = source === 'install';
    // The form, or the existing environment, may still have the address of a deselected service.
    if (source === 'none') {
      delete values[service.address];
      delete secrets[name];
    }
    if (source !== 'shared') continue;
    const missing = !isFilled(shared[service.address]);
    if (missing)
      throw new InputError(
        `The platform shares no ${service.title} in cluster ${cluster} (agentWorkloads.provisioning.sharedServices in app-config); bring one or have it installed`,
      );
    for (const key of listServiceKeys(service))
      if (isFilled(shared[key])) values[key] = shared[key];
    delete secrets[name];
    if (isFilled(sharedSecrets[name])) secrets[name] = sharedSecrets[name];
  }
  return { ...values, cluster, secrets };
}

/** The values that belong to a shared service. */
function listServiceKeys({
  name,
  address,
  settings,
}: (typeof ENVIRONMENT_SERVICES)[number]): string[] {
  return [address, ...settings, ...(name === 's3' ? ['s3Identity'] : [])];
}

export function withoutEmpty(values: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(values).filter(([, value]) => isFilled(value)),
  );
}

function withoutServices(shared: JsonObject): JsonObject {
  const services = ENVIRONMENT_SERVICES.flatMap(service => [
    service.install,
    ...listServiceKeys(service),
  ]);
  return Object.fromEntries(
    Object.entries(withoutEmpty(shared)).filter(
      ([key]) => key !== 'secrets' && !services.includes(key),
    ),
  );
}
