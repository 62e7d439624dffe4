import { z } from 'zod';
import { DNS_LABEL, namespaceGlobs, strict, text } from './configValues';

const KIND = /^(?:([a-z0-9.-]+)\/)?(v[a-z0-9]+)\/([A-Z][A-Za-z0-9]*)$/;
/** The API server's rule for the keys of a Secret. */
const SECRET_KEY = /^[-._a-zA-Z0-9]{1,253}$/;

const secretSchema = z
  .record(z.string(), text, 'must be a map from keys to strings')
  .refine(values => Object.keys(values).length > 0, 'must have a key')
  .refine(
    values => Object.keys(values).every(key => SECRET_KEY.test(key)),
    'must have keys that contain only letters, digits, "-", "_" and "."',
  );

const repositorySchema = strict({
  url: text.regex(
    /^https?:\/\/[^\s@?#/]+\/[^\s@?#]+$/,
    'must be the web address of a repository, without credentials',
  ),
  branch: text.optional(),
  folder: text
    .regex(
      /^(?!(.*\/)?\.\.(\/|$))[-\w./]+$/,
      'must be a path inside the repository, such as clusters/production',
    )
    .optional(),
});

/** What templates may touch, and the values of Secrets. */
export const provisioningSchema = strict({
  /** Globs of namespace names. Empty means none. */
  namespaces: namespaceGlobs.default([]),
  /** In addition to the kinds of an environment. */
  kinds: z
    .array(
      text
        .regex(KIND, 'must be like apps/v1/Deployment or v1/Service')
        .transform(kind => {
          const parts = kind.split('/');
          return { kind: parts.pop() ?? '', apiVersion: parts.join('/') };
        }),
    )
    .default([]),
  /** By name, then by key. */
  secrets: z.record(z.string(), secretSchema).default({}),
  /** The namespaces that may use a secret, as globs by its name. Without an entry, all of `namespaces` may. */
  secretNamespaces: z.record(z.string(), namespaceGlobs).optional(),
  /** What the platform shares, as values for environments. The scaffolder module checks them. */
  sharedServices: z
    .array(
      z.object({
        cluster: z.string(),
        offerInstall: z.boolean().optional(),
        repository: repositorySchema.optional(),
        values: z.record(z.string(), z.unknown()).default({}),
      }),
    )
    .default([]),
}).superRefine(
  ({ secrets, secretNamespaces = {}, sharedServices }, { addIssue }) => {
    const places = sharedServices.map(
      ({ repository }) =>
        repository?.folder &&
        JSON.stringify([
          repository.url,
          repository.branch,
          repository.folder.split('/').filter(Boolean),
        ]),
    );
    for (const [index, place] of places.entries())
      if (place && places.indexOf(place) < index)
        addIssue({
          code: 'custom',
          path: ['sharedServices', index, 'repository', 'folder'],
          message:
            'is also the folder of another cluster, so their environments would replace each other',
        });
    for (const name of Object.keys(secrets).filter(key => !DNS_LABEL.test(key)))
      addIssue({
        code: 'custom',
        path: ['secrets', name],
        message: 'must have a DNS label as its name',
      });
    // A misspelled name would limit nothing.
    for (const name of Object.keys(secretNamespaces))
      if (!Object.hasOwn(secrets, name))
        addIssue({
          code: 'custom',
          path: ['secretNamespaces', name],
          message: 'does not exist in provisioning.secrets',
        });
  },
);

export type ProvisioningConfig = z.output<typeof provisioningSchema>;

/** What the platform shares in a cluster, as values for environments. */
export function getSharedValues(
  { config }: { config: { provisioning: ProvisioningConfig } },
  cluster: string,
): Readonly<Record<string, unknown>> {
  const { sharedServices } = config.provisioning;
  return sharedServices.find(each => each.cluster === cluster)?.values ?? {};
}
