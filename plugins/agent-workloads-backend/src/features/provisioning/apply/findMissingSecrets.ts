import {
  secretCommand,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findSecretReferences } from '../../../core/domain/pipeline/lint/secrets';
import type { KubeObject } from '../../../core/kube/ClusterObjects';

/** The placeholders in the suggested commands, in case one was run without filling them in. */
const PLACEHOLDERS: readonly unknown[] = [
  '',
  Buffer.from('…').toString('base64'),
];

/** The names of the keys of each Secret, without their values. */
export type SecretKeys = ReadonlyMap<string, readonly string[]>;

/** Who needs which keys of a Secret. An empty list of keys means the whole Secret. */
interface SecretRequirement {
  who: string;
  name: string;
  keys: readonly string[];
  optional?: boolean;
}

export const indexSecretKeys = (secrets: readonly KubeObject[]): SecretKeys =>
  new Map(
    secrets.map(({ metadata, data }) => [
      metadata.name,
      Object.entries(data ?? {}).flatMap(([key, value]) =>
        PLACEHOLDERS.includes(value) ? [] : key,
      ),
    ]),
  );

/** In one text: what is wrong, and the commands that repair it. */
export const formatCheckResult = ({
  reason,
  cure = [],
}: Pick<SetupLine, 'reason' | 'cure'>): string =>
  [reason, ...cure.map(command => `To repair this, run:\n${command}`)].join(
    '. ',
  );

/** What the pods of an object need. */
export const listRequiredSecrets = ({
  kind,
  metadata,
  spec,
}: KubeObject): SecretRequirement[] =>
  findSecretReferences(spec, '').map(use => ({
    ...use,
    who: `The ${kind} ${metadata.name}`,
  }));

/** Missing Secrets and keys. Each has the command that creates it. */
export function findMissingSecrets(
  { namespace, secrets }: { namespace: string; secrets: SecretKeys },
  needs: readonly SecretRequirement[],
): Array<Pick<SetupLine, 'reason' | 'cure'>> {
  // Names with parameters are only resolved at run time.
  const required = needs.filter(
    ({ name, optional }) => !optional && !name.includes('{{'),
  );
  return [...new Set(required.map(({ name }) => name))].flatMap(name => {
    const present = secrets.get(name);
    const lacking = required
      .filter(need => need.name === name)
      .map(({ who, keys }) => ({
        who,
        keys: keys.filter(key => !present?.includes(key)),
      }))
      .filter(({ keys }) => !present?.length || keys.length > 0);
    const [first, ...others] = new Set(lacking.map(({ who }) => who));
    if (!first) return [];
    const keys = [...new Set(lacking.flatMap(need => need.keys))];
    const lacks = `has no ${keys.join(' and ') || 'values'}`;
    const what = present ? lacks : 'does not exist';
    const need = others.length > 0 ? `and ${others.length} more need` : 'needs';
    const command = secretCommand(
      namespace,
      { name, keys },
      { exists: present !== undefined },
    );
    return [
      {
        reason: `The Secret ${name} ${what}. ${first} ${need} it`,
        ...(command && { cure: [command] }),
      },
    ];
  });
}
