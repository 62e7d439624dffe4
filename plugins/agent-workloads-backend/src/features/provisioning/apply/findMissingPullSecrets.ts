import {
  createCommand,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import type { SecretKeys } from './findMissingSecrets';

/** The name becomes part of a shell command. */
const secretName = z.string().regex(/^[a-z0-9][-a-z0-9.]*$/);
const specSchema = z.object({
  template: z.object({
    spec: z.object({
      imagePullSecrets: z.array(z.object({ name: secretName })),
    }),
  }),
});

/** The pull Secrets that the pods of these objects name in vain. Kubernetes then tries to pull without credentials. */
export function findMissingPullSecrets(
  { namespace, secrets }: { namespace: string; secrets: SecretKeys },
  owners: readonly KubeObject[],
): Array<Pick<SetupLine, 'reason' | 'cure'>> {
  const names = owners
    .flatMap(
      ({ spec }) =>
        specSchema.safeParse(spec).data?.template.spec.imagePullSecrets ?? [],
    )
    .map(({ name }) => name);
  return [...new Set(names)]
    .filter(name => !secrets.has(name))
    .map(name => ({
      reason: `The pull Secret ${name} does not exist. The backend creates it if the platform's imagePullSecrets list it as config:${name}`,
      cure: [
        createCommand(
          namespace,
          `secret docker-registry ${name} --docker-server=… --docker-username=… --docker-password=…`,
        ),
      ],
    }));
}
