import { InputError } from '@backstage/errors';
import type { JsonObject, JsonValue } from '@backstage/types';
import {
  ENVIRONMENT_SERVICES,
  listSharedServiceValues,
  MERGED_LISTS,
  PLATFORM_RULES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toJsonObject } from '../support/jsonObject';

/**
 * Where an environment gets a service: shared by the platform, brought by the user, installed in the environment, or not at all.
 */
export type ServiceSource = 'shared' | 'bring' | 'install' | 'none';

/** The source of each service, by its name in templates. */
export type ServiceSources = Partial<
  Record<(typeof ENVIRONMENT_SERVICES)[number]['name'], ServiceSource>
>;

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
  sources: ServiceSources;
  /** Undefined if the platform shares nothing in the cluster. */
  shared: JsonObject | undefined;
}): JsonObject {
  const { cluster, answers, sources, shared = {} } = options;
  const sharedSecrets = toJsonObject(shared.secrets);
  const teamValues = withoutEmpty(answers);
  for (const key of PLATFORM_RULES) delete teamValues[key];
  const values = { ...withoutServices(shared), ...teamValues };
  for (const key of MERGED_LISTS) {
    const [platform, team] = [shared[key], teamValues[key]];
    if (Array.isArray(platform) && Array.isArray(team))
      values[key] = [...new Set([...platform, ...team])];
  }
  if (shared.images && teamValues.images)
    values.images = {
      ...toJsonObject(shared.images),
      ...toJsonObject(teamValues.images),
    };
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
    for (const key of listSharedServiceValues(service))
      if (isFilled(shared[key])) values[key] = shared[key];
    delete secrets[name];
    if (isFilled(sharedSecrets[name])) secrets[name] = sharedSecrets[name];
  }
  return { ...values, cluster, secrets };
}

export function withoutEmpty(values: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(values).filter(([, value]) => isFilled(value)),
  );
}

function withoutServices(shared: JsonObject): JsonObject {
  const services = ENVIRONMENT_SERVICES.flatMap(service => [
    service.install,
    ...listSharedServiceValues(service),
  ]);
  return Object.fromEntries(
    Object.entries(withoutEmpty(shared)).filter(
      ([key]) => key !== 'secrets' && !services.includes(key),
    ),
  );
}
