/** The variables that the config refers to, and the file that has their values. */
import { generateKeyPairSync, randomBytes } from 'node:crypto';

/** Yarn 4 loads this file for every command, so `yarn start` needs no other step. */
export const SECRETS_FILE = '.env.yarn';

export type Variables = Record<string, string | undefined>;

/** Each value is one word, so that a shell, Docker and `kubectl create secret --from-env-file` read the file too. */
export const KEYS = [
  {
    section: 'integrity',
    name: 'AGENT_WORKLOADS_INTEGRITY_KEY',
    generate: () => randomBytes(32).toString('hex'),
  },
  {
    section: 'signing',
    name: 'AGENT_WORKLOADS_SIGNING_KEY',
    generate: () =>
      Buffer.from(
        generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({
          type: 'pkcs8',
          format: 'pem',
        }),
      ).toString('base64'),
  },
];

/** Reads the variables that have a value. Of a value with several lines, it returns the first. */
export const parseVariables = (text: string): Variables =>
  Object.fromEntries(
    [
      ...text.matchAll(
        /^\s*(?:export +)?(\w+) *= *['"]?((?:(?<=['"])\s*)?[^\s'"#][^\r\n'"]*)/gm,
      ),
    ].map(([, name, value = '']) => [name, value.replace(/ #.*/, '').trim()]),
  );

/** A key that the config already mentions exists somewhere, perhaps only in production, so it is never generated. */
export const generateMissingKeys = (
  isConfigured: (section: string) => boolean,
  known: Variables,
): Variables =>
  Object.fromEntries(
    KEYS.filter(
      ({ section, name }) => !isConfigured(section) && !known[name],
    ).map(({ name, generate }) => [name, generate()]),
  );

export function withVariables(text: string, variables: Variables): string {
  return Object.entries(variables).reduce((before, [name, value]) => {
    const line = new RegExp(`^ *(?:export +)?${name} *=.*`, 'gm');
    return line.test(before)
      ? before.replace(line, () => `${name}=${value}`)
      : `${before.replace(/[^\n]$/, '$&\n')}${name}=${value}\n`;
  }, text);
}

/** Hides the literal secrets in a config file's lines. */
export const maskSecrets = (text: string): string =>
  text.replace(
    /^(.*?(?:key|token|secret|password)['"]?: +)(?!\$\{)\S.*/gim,
    '$1(hidden)',
  );

export const listUnsetVariables = (
  config: unknown[],
  known: Variables,
): string[] =>
  [...JSON.stringify(config).matchAll(/\$\{(\w+)\}/g)]
    .map(([, name = '']) => name)
    // A public certificate needs no CA.
    .filter(name => !known[name] && !/^AGENT_WORKLOADS_(\w+_)?CA$/.test(name));

export function describeUnsetVariables(
  config: unknown[],
  known: Variables,
): string[] {
  const unset = listUnsetVariables(config, known);
  if (unset.length === 0) return [];
  return [
    `The config needs ${unset.join(
      ' and ',
    )}, which neither this shell nor a .env file sets. Use the values that your installation already has.`,
  ];
}
