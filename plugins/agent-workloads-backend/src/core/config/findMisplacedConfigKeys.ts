import type { Config } from '@backstage/config';
import type { JsonValue } from '@backstage/types';
import { isRecord } from '../domain/isRecord';
import { CONFIG_KEYS } from './configKeys.generated';
import { CONFIG_ROOT_KEY } from './configValues';
import type { ConfigKeyTree } from './findUnknownConfigKeys';

/** A key of ours, at a place where it has an effect. */
interface Setting {
  name: string;
  parent: string;
  keys: ConfigKeyTree;
}

const CONNECTION = `${CONFIG_ROOT_KEY}.connectedNamespaces`;
const TEMPLATE = `${CONNECTION}.templates`;

/** Leaves out single words that belong to a detail, such as `s3` and `url`. They could be anybody's. */
const SETTINGS: readonly Setting[] = [
  ...listSettings(CONFIG_KEYS, CONFIG_ROOT_KEY),
  // The generated tree ends at values with several types, and at objects that accept any key.
  ...listSettings({ launchers: {}, clusterScope: {} }, TEMPLATE),
  ...listSettings(
    { allowed_domains: {}, teams_may_overrule: {} },
    `${CONFIG_ROOT_KEY}.policy.settings`,
  ),
].filter(
  ({ name, parent }) =>
    hasSeveralWords(name) ||
    [CONFIG_ROOT_KEY, CONNECTION, TEMPLATE].includes(parent),
);

/**
 * Says where each setting belongs that is at the config's root, or among the `unknownKeys` of our section. Ignoring one
 * such as `approvalRules` would run production without approval.
 */
export function findMisplacedConfigKeys(
  root: Config,
  unknownKeys: readonly string[],
): string[] {
  const atRoot = root.keys().flatMap(key => {
    const meant = findSettings(key).filter(setting =>
      isOurs(setting, root.getOptional(key)),
    );
    return describeMove(`${key}, at the root of the file,`, meant);
  });
  const inSection = unknownKeys.flatMap(path =>
    describeMove(
      `${CONFIG_ROOT_KEY}.${path}`,
      findSettings(path.split('.').at(-1)),
    ),
  );
  return [...atRoot, ...inSection];
}

/** Other plugins share the root, so a single word such as `policy` counts only as a list, or with one of our keys in it. */
function isOurs({ name, keys }: Setting, value?: JsonValue): boolean {
  if (hasSeveralWords(name)) return true;
  return isRecord(value)
    ? Object.keys(value).some(key => Object.hasOwn(keys, key))
    : Array.isArray(value);
}

function hasSeveralWords(name: string): boolean {
  return /[A-Z_]/.test(name);
}

function describeMove(what: string, meant: readonly Setting[]): string[] {
  if (meant.length === 0) return [];
  const parents = meant.map(({ parent }) => parent).join(' or ');
  return [`Config ${what} would have no effect. Move it into ${parents}`];
}

function findSettings(key: string | undefined): Setting[] {
  return SETTINGS.filter(({ name }) => name === key);
}

function listSettings(tree: ConfigKeyTree, parent: string): Setting[] {
  return Object.entries(tree).flatMap(([name, keys]) => [
    { name, parent, keys },
    ...listSettings(keys, `${parent}.${name}`),
  ]);
}
