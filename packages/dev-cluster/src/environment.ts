import {
  objectsOf,
  renderEnvironment,
} from '../../../scripts/lib/renderEnvironment';
import { applyObject, withEdits } from './applyObject';
import type { KubeObject } from './store';

/** Credentials of the steps. */
export interface EnvironmentSecrets {
  s3: { accessKey: string; secretKey: string };
  postgresPassword: string;
  modelKey: string;
}

export interface EnvironmentOptions {
  /** Address of the API server. */
  server: string;
  /** `templates/pipeline-environment/README.md` describes them. */
  values: { namespace: string } & Record<string, unknown>;
  secrets: EnvironmentSecrets;
}

const encoded = (data: Record<string, string>) =>
  Object.fromEntries(
    Object.entries(data).map(([key, value]) => [
      key,
      Buffer.from(value).toString('base64'),
    ]),
  );

function secretsOf({ values, secrets }: EnvironmentOptions): KubeObject[] {
  const { s3, postgresPassword, modelKey } = secrets;
  const all: Record<string, Record<string, string>> = {
    'agent-workloads-s3': { accesskey: s3.accessKey, secretkey: s3.secretKey },
    'agent-workloads-postgres': {
      username: 'postgres',
      password: postgresPassword,
    },
    'agent-workloads-litellm': { api_key: modelKey },
  };
  return Object.entries(all).map(([name, data]) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: values.namespace },
    type: 'Opaque',
    data: encoded(data),
  }));
}

/** Creates a pipeline environment with its Secrets, or renews it. */
export async function applyEnvironment(
  options: EnvironmentOptions,
): Promise<void> {
  const { server, values } = options;
  const [namespace, ...others] = objectsOf(renderEnvironment(values));
  if (namespace?.kind !== 'Namespace') {
    throw new Error('The skeleton does not begin with the Namespace.');
  }
  for (const object of [namespace, ...secretsOf(options), ...others]) {
    await applyObject(server, await withEdits(server, object));
  }
}
