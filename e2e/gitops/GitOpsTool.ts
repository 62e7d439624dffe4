import { execFile } from 'node:child_process';
import { parseAllDocuments } from 'yaml';

/** Does what Argo CD does with a folder: builds it, applies it on the server, and deletes what it no longer has. */
export class GitOpsTool {
  readonly #inventory = new Map<string, string[]>();

  constructor(private readonly kubeconfig: string) {}

  kubectl(args: readonly string[], input = ''): Promise<string> {
    return new Promise((resolve, reject) => {
      execFile(
        'kubectl',
        ['--kubeconfig', this.kubeconfig, ...args],
        { maxBuffer: 1e8 },
        (error, output) => (error ? reject(error) : resolve(output)),
      ).stdin?.end(input);
    });
  }

  /** Returns the folder's objects, as `Kind/name`. */
  async sync(folder: string, namespace: string): Promise<string[]> {
    const manifests = await this.kubectl(['kustomize', folder]);
    const objects = parseAllDocuments(manifests).map(
      document =>
        `${document.get('kind')}/${document.getIn(['metadata', 'name'])}`,
    );
    await this.kubectl(
      [
        'apply',
        '--server-side',
        '--field-manager=argocd-controller',
        '--validate=false',
        '-f',
        '-',
      ],
      manifests,
    );
    const pruned = (this.#inventory.get(folder) ?? []).filter(
      object => !objects.includes(object),
    );
    if (pruned.length > 0)
      await this.kubectl([
        'delete',
        '--wait=false',
        '-n',
        namespace,
        ...pruned,
      ]);
    this.#inventory.set(folder, objects);
    return objects;
  }
}
