import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { adminKubeconfig } from './KubeApi';

const LINE = String.raw`{.metadata.uid} {.metadata.labels.workflows\.argoproj\.io/workflow} {.metadata.annotations.workflows\.argoproj\.io/node-name}{"\n"}`;

/** Every pod that Argo creates in a namespace, including those that are deleted again. */
export class PodHistory {
  readonly #pods = new Map<string, { workflow: string; step: string }>();
  readonly #watch: ChildProcess;

  constructor(namespace: string) {
    const watch = spawn(
      'kubectl',
      [
        `--kubeconfig=${adminKubeconfig()}`,
        `--namespace=${namespace}`,
        'get',
        'pods',
        '--selector=workflows.argoproj.io/workflow',
        '--watch',
        `--output=jsonpath=${LINE}`,
      ],
      { stdio: ['ignore', 'pipe', 'inherit'] },
    );
    createInterface(watch.stdout).on('line', line => {
      const [uid = '', workflow = '', ...words] = line.split(' ');
      const step = words.join(' ').slice(workflow.length).replace(/^\./, '');
      this.#pods.set(uid, { workflow, step });
    });
    this.#watch = watch;
  }

  /** The name of each pod's node without that of the Workflow, oldest first. */
  listSteps(workflow: string): string[] {
    if (this.#watch.exitCode !== null)
      throw new Error('kubectl no longer watches the pods');
    return [...this.#pods.values()]
      .filter(pod => pod.workflow === workflow)
      .map(({ step }) => step);
  }

  stop(): void {
    this.#watch.kill();
  }
}
