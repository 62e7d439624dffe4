import { appendFile } from 'node:fs/promises';
import type { ObjectStore } from '../../store/ObjectStore';
import type { KubeObject, Logger } from '../../store/types';
import { timestamp } from '../core/duration';
import type { OpenTransport } from '../artifacts/ArtifactTransport';
import { loadInputs } from '../artifacts/moveArtifacts';
import type { ArtifactStoreOptions } from '../artifacts/repository';
import type { Container, Template } from '../model';
import { collectOutputs, openArtifacts } from './collectOutputs';
import type { PodArtifacts } from './collectOutputs';
import { ContainerConfigError } from './containerEnv';
import { fillVolumes } from './fillVolumes';
import { listInitContainers } from './initContainers';
import { createPathMap } from './pathMap';
import type { Images, PathMap } from './pathMap';
import { podFolder } from './podFolder';
import type { PodFolder, PodResult } from './podFolder';
import {
  containerNameOf,
  isOfJob,
  POD_KEYS,
  statusOf,
  templateOf,
} from './podObject';
import type { PodStatus } from './podObject';
import { endedStatus, runningStatus, waitingStatus } from './podStatuses';
import { signalGroup } from './processGroup';
import { processEnv, startContainer } from './startContainer';
import type { StartedContainer } from './startContainer';
import { terminationMessage } from './terminationMessage';
import { ignoredImage } from './withoutImages';
import { writePodStatus } from './writePodStatus';

const LONGEST_TIMER_MS = 2 ** 31 - 1;

export interface PodRunnerOptions {
  store: ObjectStore;
  /** Folder for the volumes and logs of the pods. */
  podsDir: string;
  images: Images;
  /** The artifact repository of namespaces that have none of their own. */
  artifactStore: ArtifactStoreOptions;
  openTransport: OpenTransport;
  logger: Logger;
  /** Pods that run at a time. The others stay Pending. */
  maxPods: number;
  /** Time between SIGTERM and SIGKILL. */
  graceMs: number;
}

/** Runs one pod. */
export class PodRun {
  readonly name: string;
  private readonly folder: PodFolder;
  private readonly template: Template;
  private readonly container: Container;
  private readonly paths: PathMap;
  private readonly startTime: string;
  private readonly startedMs: number;
  private started: StartedContainer | undefined;
  private readonly initProcesses: StartedContainer[] = [];
  private stopped: 'deadline' | 'stop' | undefined;
  private abandoned = false;
  private timers: NodeJS.Timeout[] = [];

  constructor(
    private readonly pod: KubeObject,
    private readonly options: PodRunnerOptions,
  ) {
    this.name = pod.metadata.name;
    this.folder = podFolder(options.podsDir, pod.metadata.uid ?? '');
    this.template = templateOf(pod) ?? { name: '' };
    const { container, script } = this.template;
    this.container = container ?? script ?? { image: '' };
    this.paths = createPathMap(
      this.container,
      this.template,
      options.images[this.container.image] ?? { paths: {} },
      this.folder.dir,
    );
    const { startTime } = statusOf(pod);
    const now = new Date();
    this.startTime = startTime ?? timestamp(now);
    this.startedMs = startTime ? Date.parse(startTime) : now.getTime();
  }

  /** Runs the pod to its end. `retry`: something that it needs is missing. */
  async execute(): Promise<'ended' | 'retry'> {
    try {
      if (this.msToDeadline() <= 0) {
        this.stopped = 'deadline';
        await this.endInInit(this.startTime, 'never started');
        return 'ended';
      }
      await this.run();
      return 'ended';
    } catch (error) {
      if (!(error instanceof ContainerConfigError)) throw error;
      const reason = 'CreateContainerConfigError';
      await this.write(
        waitingStatus(reason, error.message, containerNameOf(this.pod)),
      );
      return 'retry';
    } finally {
      this.timers.forEach(clearTimeout);
      this.endInitProcesses();
    }
  }

  private msToDeadline(): number {
    const spec = this.pod.spec as { activeDeadlineSeconds?: number };
    if (spec.activeDeadlineSeconds === undefined) return Infinity;
    const end = this.startedMs + spec.activeDeadlineSeconds * 1000;
    return end - Date.now();
  }

  /** Sends SIGTERM, and later SIGKILL. */
  stop(reason: 'deadline' | 'stop'): void {
    if (this.stopped) return;
    this.stopped = reason;
    this.endProcess();
  }

  private endProcess(): void {
    const record = this.started?.record;
    if (!record) {
      this.endInitProcesses();
      return;
    }
    signalGroup(record, 'SIGTERM');
    const kill = () => signalGroup(record, 'SIGKILL');
    this.timers.push(setTimeout(kill, this.options.graceMs));
  }

  /** Kills the process and writes no status, because the pod was deleted or the cluster stops. */
  async abandon(): Promise<void> {
    this.abandoned = true;
    this.timers.forEach(clearTimeout);
    this.endInitProcesses();
    const { started } = this;
    if (!started?.record) return;
    signalGroup(started.record, 'SIGKILL');
    await started.exit;
  }

  /** Stores the outputs and writes the final status. */
  async report(result: PodResult): Promise<void> {
    const { pod, template, folder } = this;
    if (isOfJob(pod)) {
      await this.write(endedStatus(result, containerNameOf(pod)));
      return;
    }
    const artifacts = this.artifacts();
    const ended = { template, result, folder, artifacts };
    const { outputs, problem } = await collectOutputs(ended);
    if (this.abandoned) return;
    await this.write(endedStatus(result, 'main', problem ? { problem } : {}), {
      [POD_KEYS.outputs]: JSON.stringify(outputs),
    });
  }

  private async run(): Promise<void> {
    const { container, paths, folder } = this;
    const env = processEnv(this.pod, container, this.options.store, {
      paths,
      folder,
    });
    await folder.prepare(paths);
    await fillVolumes(this.pod, this.options.store, folder.dir);
    // This throws if the Secret of the repository is missing.
    if (!isOfJob(this.pod)) this.artifacts();
    this.armDeadline();
    const startedAt = timestamp();
    const problem =
      (await this.loadInputs()) ?? (await this.runInitContainers());
    if (this.abandoned) return;
    if (problem !== undefined || this.stopped) {
      await this.endInInit(startedAt, problem ?? 'stopped before it started');
    } else {
      await this.runProcess(env, startedAt);
    }
  }

  private async runProcess(
    env: Readonly<Record<string, string>>,
    startedAt: string,
  ): Promise<void> {
    const { container, folder, paths } = this;
    if (!this.options.images[container.image]) {
      await appendFile(folder.log, ignoredImage(container.image), {
        mode: 0o600,
      });
    }
    const captureResult =
      this.pod.metadata.annotations?.[POD_KEYS.captureResult] === 'true';
    const started = await startContainer(this.template, container, env, {
      paths,
      folder,
      captureResult,
    });
    this.started = started;
    if (started.record) await folder.noteProcess(started.record);
    if (this.abandoned) await this.abandon();
    else if (this.stopped) this.endProcess();
    else {
      await this.write(runningStatus(startedAt, containerNameOf(this.pod)));
    }
    const exit = await started.exit;
    if (this.abandoned) return;
    const problem =
      exit.problem ??
      (exit.code === 0
        ? undefined
        : await terminationMessage(container, paths, folder.log, exit.code));
    const result: PodResult = {
      exitCode: exit.code,
      startedAt,
      finishedAt: timestamp(),
      ...(problem ? { problem } : {}),
      ...(this.stopped ? { stopped: this.stopped } : {}),
      ...(captureResult ? { result: started.result() } : {}),
    };
    await folder.noteResult(result);
    await this.report(result);
  }

  /** Returns why one has failed. Sidecars keep running. */
  private async runInitContainers(): Promise<string | undefined> {
    const { folder, template, options } = this;
    for (const container of listInitContainers(template)) {
      if (this.stopped || this.abandoned) return undefined;
      const image = options.images[container.image] ?? { paths: {} };
      const paths = createPathMap(container, template, image, folder.dir);
      const env = processEnv(this.pod, container, options.store, {
        paths,
        folder,
      });
      await folder.prepare(paths);
      const started = await startContainer({ name: '' }, container, env, {
        paths,
        folder,
        captureResult: false,
      });
      this.initProcesses.push(started);
      if (container.restartPolicy === 'Always') continue;
      const { code, problem } = await started.exit;
      if (code !== 0)
        return (
          problem ??
          (await terminationMessage(container, paths, folder.log, code)) ??
          `exit code ${code}`
        );
    }
    return undefined;
  }

  /** A sidecar gets SIGTERM, so that it can end the commands that it started. */
  private endInitProcesses(): void {
    for (const { record } of this.initProcesses.splice(0))
      if (record) signalGroup(record, 'SIGTERM');
  }

  private async loadInputs(): Promise<string | undefined> {
    if (!this.template.inputs?.artifacts?.length) return undefined;
    try {
      const { transport, places } = this.artifacts();
      await loadInputs(this.template, transport, places);
      return undefined;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  }

  private async endInInit(startedAt: string, problem: string): Promise<void> {
    const finishedAt = timestamp();
    const result: PodResult = {
      exitCode: 64,
      problem,
      startedAt,
      finishedAt,
      ...(this.stopped ? { stopped: this.stopped } : {}),
    };
    await this.write(endedStatus(result, 'init', {}), {
      [POD_KEYS.outputs]: '{}',
    });
  }

  private armDeadline(): void {
    const ms = this.msToDeadline();
    if (ms === Infinity) return;
    const timer = setTimeout(
      () => this.stop('deadline'),
      Math.min(ms, LONGEST_TIMER_MS),
    );
    this.timers.push(timer);
  }

  private artifacts(): PodArtifacts {
    return openArtifacts(this.pod, this.paths, this.folder, this.options);
  }

  private write(
    status: PodStatus,
    annotations: Record<string, string> = {},
  ): Promise<void> {
    const timed = { startTime: this.startTime, ...status };
    return writePodStatus(this.options.store, this.pod, timed, annotations);
  }
}
