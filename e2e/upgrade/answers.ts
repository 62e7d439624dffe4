import { createHash } from 'node:crypto';
import type {
  ArtifactView,
  AttemptView,
  BatchSummary,
  EmergencyStop,
  PipelinePolicy,
  PipelineView,
  ScheduleView,
  WorkloadDetail,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { People, Person } from '../Person';

/** What the portal answers, by person and path. */
export type Answers = Record<string, unknown>;

const API = '/agent-workloads';
const WORKLOADS = `${API}/workloads?limit=100&sort=name`;
const STOPS = `${API}/emergency-stops`;
const LISTS = [
  `${API}/environments`,
  `${API}/workloads/filters`,
  `${API}/workloads/filters?archived=true`,
  `${API}/gates/decided`,
  `${API}/gates/report`,
  `${API}/insights`,
  `${API}/jobs?limit=100`,
  '/notifications/notifications?limit=100',
];

type Place = Record<'cluster' | 'namespace' | 'name', string>;
const pathOf = (what: string, { cluster, namespace, name }: Place) =>
  `${API}/${what}/${cluster}/${namespace}/${name}`;

/** Asks as one person, and keeps the answers. */
class Reader {
  readonly answers: Answers = {};

  constructor(
    private readonly name: string,
    private readonly person: Person,
  ) {}

  /** Reads all lists, and the details of all that is in them. Returns the workloads. */
  async everything(): Promise<Array<{ path: string } & WorkloadDetail>> {
    for (const path of LISTS) await this.json(path);
    for (const pipeline of await this.items<PipelineView>(`${API}/pipelines`))
      if (!pipeline.connected) await this.policy(pipeline);
    for (const schedule of await this.items<ScheduleView>(`${API}/schedules`))
      await this.json(pathOf('schedules', schedule));
    for (const { id } of await this.items<BatchSummary>(`${API}/batches`))
      await this.json(`${API}/batches/${id}`);
    for (const { id } of await this.items<EmergencyStop>(STOPS))
      await this.json(`${STOPS}/${id}/workloads`);
    const live = await this.items<WorkloadSummary>(WORKLOADS);
    const old = await this.items<WorkloadSummary>(`${WORKLOADS}&archived=true`);
    const paths = [...live, ...old].map(place => pathOf('workloads', place));
    const workloads = [];
    for (const path of new Set(paths))
      workloads.push({ ...(await this.json<WorkloadDetail>(path)), path });
    return workloads;
  }

  /** Reads the steps of an attempt, its gates with their proposals, files and logs. */
  async attempt(workload: string, attempt: number): Promise<void> {
    const { gateHistory } = await this.json<WorkloadDetail>(
      `${workload}?attempt=${attempt}`,
    );
    const path = `${workload}/attempts/${attempt}`;
    for (const { proposalDigest } of gateHistory)
      if (proposalDigest)
        await this.json(`${path}/proposals/${proposalDigest}`);
    await this.json(`${path}/results`);
    // c36184e4 can't list the files of a step that has its own "manifest".
    const files = await this.items<ArtifactView>(`${path}/artifacts`).catch(
      () => [],
    );
    for (const { nodeId, artifact, file } of files) {
      const query = file ? `?${new URLSearchParams({ file })}` : '';
      await this.file(`${path}/nodes/${nodeId}/artifacts/${artifact}${query}`);
    }
    const { nodes } = await this.json<AttemptView>(path);
    for (const { id, type } of nodes)
      if (type === 'Pod') await this.file(`${path}/nodes/${id}/log`);
  }

  /** Reads a pipeline's policy and rules, and what the policy says about past gates. */
  private async policy(pipeline: PipelineView): Promise<void> {
    const path = `${pathOf('pipelines', pipeline)}/policy`;
    const { text, tests, mayEdit } = await this.json<PipelinePolicy>(path);
    if (!text || !mayEdit) return;
    await this.json(`${pathOf('pipelines', pipeline)}/rules`);
    const trial = this.person.client.tryPolicy(pipeline, { text, tests });
    this.answers[`${this.name} ${path}/trials`] = await trial;
  }

  private async items<T>(path: string): Promise<T[]> {
    return (await this.json<{ items: T[] }>(path)).items;
  }

  private async json<T>(path: string): Promise<T> {
    const response = await this.person.ask(path);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    // The longest wait of the insights grows each second, and open pull requests are checked every two minutes.
    const answer: T = JSON.parse(await response.text(), (key, value) =>
      key === 'longestWait' || key === 'checkedAt' ? undefined : value,
    );
    this.answers[`${this.name} ${path}`] = answer;
    return answer;
  }

  /** Keeps only the checksum. Some logs are gone. */
  private async file(path: string): Promise<void> {
    const response = await this.person.ask(path);
    if (!response.ok) return;
    const bytes = Buffer.from(await response.arrayBuffer());
    const sha256 = createHash('sha256').update(bytes).digest('hex');
    this.answers[`${this.name} ${path}`] = sha256;
  }
}

/** Reads everything that the portal shows. One person reads the attempts, because they are the same for all. */
export async function readAnswers({
  rita,
  adam,
  petra,
}: People): Promise<Answers> {
  const others = [new Reader('rita', rita), new Reader('petra', petra)];
  for (const other of others) await other.everything();
  const reader = new Reader('adam', adam);
  for (const { path, state, attempts } of await reader.everything()) {
    // The steps of a run that is under way change.
    if (state === 'Running') continue;
    for (const { attempt } of attempts) await reader.attempt(path, attempt);
  }
  return Object.assign(
    {},
    ...[...others, reader].map(({ answers }) => answers),
  );
}
