import {
  ANNOTATIONS,
  SECRET_SOURCES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ProvisioningConfig } from '../../../core/config/provisioningConfig';
import { matchesGlob } from '../../../core/domain/matchesGlob';
import { splitCommaList } from '../../../core/domain/text';
import type { Manifest, ManifestProblem } from './manifests';

/** The source of a Secret's values, by key. */
export interface SecretPlan {
  /** Keys that get a random value. */
  generate: readonly string[];
  /** Values from config. */
  given: Readonly<Record<string, string>>;
}

/** A separate field manager for the values, so that applying a Secret without values never removes them. */
export const SECRETS_MANAGER = 'agent-workloads-secrets';

const SECRET_KEY_PATTERN = /^[-._a-zA-Z0-9]{1,253}$/;
const MAX_KEYS = 32;

/** The secrets in config that a namespace may use. */
export function getNamespaceSecrets(
  {
    secrets,
    secretNamespaces = {},
  }: Pick<ProvisioningConfig, 'secrets' | 'secretNamespaces'>,
  namespace: string,
): ProvisioningConfig['secrets'] {
  return Object.fromEntries(
    Object.entries(secrets).filter(([name]) => {
      const globs = Object.hasOwn(secretNamespaces, name)
        ? secretNamespaces[name]
        : undefined;
      return globs === undefined || matchesGlob(globs, namespace);
    }),
  );
}

/** Reads the source of a Secret's values. No plan if others set them. */
export function readSecretPlan(
  manifest: Manifest,
  path: string,
  secrets: Readonly<Record<string, Readonly<Record<string, string>>>>,
): { plan?: SecretPlan; problem?: ManifestProblem } {
  const { annotations = {} } = manifest.metadata;
  const source = annotations[ANNOTATIONS.secretSource];
  if (manifest.kind !== 'Secret' || source === undefined) return {};
  if (source === SECRET_SOURCES.generate)
    return readGenerated(annotations[ANNOTATIONS.generateKeys], path);
  if (!source.startsWith(SECRET_SOURCES.configPrefix))
    return annotationProblem(
      path,
      ANNOTATIONS.secretSource,
      'must be generate or config:<name>',
    );
  const name = source.slice(SECRET_SOURCES.configPrefix.length);
  const values = Object.hasOwn(secrets, name) ? secrets[name] : undefined;
  return values
    ? { plan: { generate: [], given: values } }
    : annotationProblem(
        path,
        ANNOTATIONS.secretSource,
        `names ${name}, but this namespace has no such secret. Check agentWorkloads.provisioning.secrets and secretNamespaces in app-config`,
      );
}

function readGenerated(list: string | undefined, path: string) {
  const generate = splitCommaList(list);
  const isValid =
    generate.length > 0 &&
    generate.length <= MAX_KEYS &&
    generate.every(key => SECRET_KEY_PATTERN.test(key));
  return isValid
    ? { plan: { generate, given: {} } }
    : annotationProblem(
        path,
        ANNOTATIONS.generateKeys,
        'must list the keys to generate, e.g. username,password',
      );
}

function annotationProblem(path: string, annotation: string, message: string) {
  return {
    problem: { path: `${path}.metadata.annotations["${annotation}"]`, message },
  };
}

/** Values, base64-encoded, for the keys that have none yet. */
export function buildMissingSecretData(
  { generate, given }: SecretPlan,
  present: Readonly<Record<string, string>> | undefined,
  random: () => string,
): Record<string, string> {
  const values = [
    ...generate.map(key => [key, random] as const),
    ...Object.entries(given).map(([key, text]) => [key, () => text] as const),
  ];
  return Object.fromEntries(
    values
      .filter(([key]) => !present?.[key])
      .map(([key, value]) => [key, Buffer.from(value()).toString('base64')]),
  );
}
