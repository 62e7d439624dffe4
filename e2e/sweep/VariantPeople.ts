import type {
  GateDossier,
  RunAgainPreview,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Admin } from './Admin';
import { AUTHORS, CONNECTED, MEMBERS } from './backstage';
import type { Vote } from './events';
import { VERSION } from './manifests';
import { NAMESPACE } from './namespaces';
import { getPath, People } from './People';
import { approval } from './stories';
import { NEWER, type Variant } from './variants';
import type { World } from './World';

type NewerRuns = Pick<
  RunAgainPreview,
  'newerRuns' | 'newerRunsIncomplete' | 'newerRunsGap'
>;

const toName = (ref: string) => ref.replace(/.*\//, '');

const readNewerRuns = (answer: NewerRuns = {}) => ({
  newerRuns: (answer.newerRuns ?? [])
    .filter(({ state, order }) => state !== 'Waiting' && order !== 'Older')
    .flatMap(({ name }) => name ?? []),
  isIncomplete: answer.newerRunsIncomplete === true,
  lacksHistory: answer.newerRunsGap === 'History',
});

/**
 * Plays a job story with all that a gate could forget: a launcher who is an approver or is unknown, a colleague who
 * retries, and a newer run. It adds the variant's event, and reads the gate before each decision.
 */
export class VariantPeople extends People {
  readonly #world: World;
  readonly #variant: Variant;
  readonly #admin: Admin;
  /** The gate at which a new Workflow waits first. */
  readonly #firstGate: string | undefined;
  #backup = 0;

  constructor(world: World, variant: Variant) {
    super(world);
    const { job, tasks } = world.story;
    this.#world = world;
    this.#variant = variant;
    this.#admin = new Admin(world, this);
    this.#firstGate = job?.hasStartRule
      ? 'start'
      : tasks.find(({ gate }) => gate)?.name;
  }

  override async launch(run: string): Promise<void> {
    const { hasUnknownAuthor, restore, replacesPattern } = this.#variant;
    if (hasUnknownAuthor) await this.#createWithKubectl(run);
    // A list would narrow the connection's approvers, which include the authors.
    else await super.launch(run, { approvers: undefined });
    // Kubernetes records only seconds, so this puts the runs in a known order.
    await this.wait(2);
    const runs = Object.keys(this.#world.story.expected);
    if (run !== runs.findLast(name => name !== NEWER)) return;
    this.#backup = this.#world.backups.length;
    this.backUp();
    await this.#playNewerRun();
    if (restore === 'afterNewerRun') await this.#admin.restore(this.#backup);
    if (replacesPattern) await this.#admin.replacePattern();
  }

  override async retry(run: string, { tries = 1 } = {}): Promise<boolean> {
    const { runAgain, restore } = this.#variant;
    if (!this.#firstGate) await this.#readDialog(run);
    if (runAgain) await this.runAgain(run, 'rita', runAgain(run));
    else if (!(await super.retry(run, { tries, by: 'rita' }))) return false;
    if (restore === 'afterRetry') await this.#admin.restore(this.#backup);
    return true;
  }

  override async vote(given: Vote): Promise<void> {
    const { hasUnknownAuthor, runAgain } = this.#variant;
    // A retry's start gate stands for the gate that Run again reaches.
    const gate = (runAgain && this.#firstGate) || given.gate;
    const vote = { ...given, gate };
    await this.#readGate(vote.run, gate, vote.attempt);
    await super.vote(vote);
    if (hasUnknownAuthor && vote.decision === 'approve')
      await super.vote({
        ...vote,
        by: vote.by === 'grace' ? 'linus' : 'grace',
      });
  }

  override async stopRun(run: string): Promise<void> {
    const { cluster } = this.#world;
    const workload = cluster.workloads.get({ namespace: NAMESPACE, name: run });
    await this.#readGate(run, 'start', workload?.status?.attempt);
    await super.stopRun(run);
  }

  async #createWithKubectl(run: string): Promise<void> {
    const orchestration = { workflowTemplateRef: { name: 'agent' } };
    await this.#world.cluster.createWorkload(
      {
        metadata: { namespace: NAMESPACE, name: run },
        spec: { objective: run, owner: CONNECTED.owner, orchestration },
      },
      { dryRun: false },
    );
  }

  async #playNewerRun(): Promise<void> {
    const { approvals = 1 } = this.#world.story;
    await super.launch(NEWER, {}, { [VERSION.name]: '2.0' });
    if (this.#firstGate)
      for (const by of MEMBERS.slice(0, approvals).map(toName))
        await super.vote(approval(NEWER, by, this.#firstGate));
    await this.finish(NEWER);
  }

  /** Opens the gate's page as each author, and as an approver who is none. Records nothing if the gate never waits. */
  async #readGate(run: string, name: string, attempt = 1): Promise<void> {
    const open = await this.untilOpen(run, name, attempt);
    if (!open) return;
    const path = `${getPath(open.workload)}/attempts/${attempt}/gates/${
      open.gate.nodeId
    }`;
    const read = async (by: string) =>
      (await this.send<GateDossier>({ method: 'GET', path, by })).body;
    const barred = [];
    for (const by of AUTHORS.map(toName))
      if (!(await read(by)).gate.viewer.mayDecide) barred.push(by);
    const { gate, context } = await read('grace');
    const { terms } = gate;
    this.#world.record({
      kind: 'gateRead',
      run,
      attempt,
      barred,
      requiredApprovals: Math.max(
        ...[terms, ...(terms.rules ?? [])].map(
          each => each.requiredApprovals ?? 1,
        ),
      ),
      ...readNewerRuns(context),
    });
  }

  /** Opens the dialog of Retry or Run again. Without a gate, nothing else warns of a newer run. */
  async #readDialog(run: string): Promise<void> {
    const action = this.#variant.runAgain ? 'run-again' : 'retry';
    const { body } = await this.send<NewerRuns>({
      method: 'GET',
      path: `/workloads/embedded/${NAMESPACE}/${run}/${action}`,
      by: 'rita',
    });
    this.#world.record({
      kind: 'gateRead',
      run,
      attempt: 2,
      barred: [],
      requiredApprovals: 0,
      ...readNewerRuns(body),
    });
  }
}
