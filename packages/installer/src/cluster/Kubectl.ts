import { spawnSync } from 'node:child_process';

export interface Subject {
  kind: string;
  name: string;
  namespace?: string;
}

interface ManagedFields {
  manager: string;
  fieldsV1?: Record<string, Record<string, object>>;
}

export interface KubeObject {
  apiVersion?: string;
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    managedFields?: ManagedFields[];
    finalizers?: string[];
  };
  spec?: unknown;
  status?: unknown;
  rules?: unknown;
  subjects?: Subject[];
  roleRef?: { kind?: string; name: string };
  data?: Record<string, string>;
}

export function runKubectl(
  purpose: string,
  args: string[],
  input?: string,
): string {
  const { error, status, stdout, stderr } = spawnSync('kubectl', args, {
    input,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (status === null && error)
    throw new Error(
      `Failed to run kubectl (${error.message}). Install it, or add it to the PATH: https://kubernetes.io/docs/tasks/tools/`,
    );
  if (status === 0) return stdout;
  const hint = /forbidden|current-context/i.test(stderr)
    ? "\nUse a cluster administrator's context, which you can choose with --context."
    : '';
  throw new Error(`Failed to ${purpose}:\n${stderr.trim()}${hint}`);
}

const toReference = ({
  apiVersion,
  kind,
  metadata,
}: KubeObject): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name: metadata.name, namespace: metadata.namespace },
});

const toList = (items: readonly KubeObject[]): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'List', items });

/** Stays with the context that it shows, even if somebody switches the current one meanwhile. */
export class Kubectl {
  readonly context: string;
  readonly server: string;
  readonly caData?: string;
  /** The context's settings that an address, a CA and a token can't express. */
  readonly otherSettings: string[];
  readonly skipsTlsCheck: boolean;

  constructor(context?: string) {
    // Without --raw and --flatten, kubectl leaves out the CA.
    const { clusters, 'current-context': current } = JSON.parse(
      runKubectl("read kubectl's context", [
        'config',
        'view',
        '--minify',
        '--raw',
        '--flatten',
        '--output=json',
        ...(context ? [`--context=${context}`] : []),
      ]),
    );
    const [{ cluster }] = clusters;
    this.context = context ?? current;
    this.server = cluster.server;
    this.caData = cluster['certificate-authority-data'];
    this.otherSettings = ['proxy-url', 'tls-server-name'].filter(
      key => cluster[key],
    );
    this.skipsTlsCheck = Boolean(cluster['insecure-skip-tls-verify']);
  }

  run(purpose: string, args: string[], input?: string): string {
    return runKubectl(purpose, [...args, `--context=${this.context}`], input);
  }

  get(kind: string, name: string, namespace?: string): KubeObject | undefined {
    const text = this.run(`read the ${kind} ${name} from ${this.server}`, [
      'get',
      kind,
      name,
      '--ignore-not-found',
      '--output=json',
      ...(namespace ? [`--namespace=${namespace}`] : []),
    ]);
    return text.trim() ? JSON.parse(text) : undefined;
  }

  list(kinds: string, namespace?: string): KubeObject[] {
    const args = [
      'get',
      kinds,
      namespace ? `--namespace=${namespace}` : '--all-namespaces',
      '--show-managed-fields',
      '--output=json',
    ];
    return JSON.parse(this.run(`list the ${kinds} of ${this.server}`, args))
      .items;
  }

  /** Those of the objects that exist, as the cluster has them. */
  getAll(items: KubeObject[]): KubeObject[] {
    const text = this.run(
      `read the installed manifests from ${this.server}`,
      [
        'get',
        '-f',
        '-',
        '--ignore-not-found',
        '--show-managed-fields',
        '--output=json',
      ],
      toList(items),
    );
    const found = text.trim() ? JSON.parse(text) : { items: [] };
    return found.items ?? [found];
  }

  apply(items: KubeObject[], flags: string[]): void {
    if (items.length === 0) return;
    this.run(
      `apply the manifests to ${this.server}`,
      ['apply', ...flags, '-f', '-'],
      toList(items),
    );
  }

  /** Objects that are already gone are no error. */
  delete(objects: readonly KubeObject[], flags: string[] = []): void {
    if (objects.length === 0) return;
    const items = objects.map(toReference);
    this.run(
      `delete from ${this.server}`,
      ['delete', '--ignore-not-found', '--timeout=2m', ...flags, '-f', '-'],
      toList(items),
    );
  }

  /** Applies the same JSON patch to each of the objects. */
  patch(objects: readonly KubeObject[], operations: readonly object[]): void {
    const items = objects.map(toReference);
    this.run(
      `change objects in ${this.server}`,
      [
        'patch',
        '--type=json',
        `--patch=${JSON.stringify(operations)}`,
        '-f',
        '-',
      ],
      toList(items),
    );
  }
}
