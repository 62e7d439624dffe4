import type { LoggerService } from '@backstage/backend-plugin-api';
import {
  LABELS,
  SIGNAL_CHANNEL,
  STOPS_SIGNAL_UID,
  type AgentWorkload,
  type WorkloadSignal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { SignalsService } from '@backstage/plugin-signals-node';
import type { Clock } from '../../runtime/Clock';
import type { Clusters } from '../../kube/Clusters';
import type { StopRegistry } from '../../kube/StopRegistry';
import type { WorkloadResource } from '../permissions/resource';
import type { ActiveViewers } from '../callers/ActiveViewers';
import type { LiveWorkloads } from './LiveWorkloads';
import { onExternalRunChange } from '../../kube/onExternalRunChange';

/** A run changes many times a second. Pages need only a few updates a second. */
const THROTTLE_MS = 300;
/** Backstage compares each recipient with each open page. For more people, a message to all pages is less work. */
const MAX_RECIPIENTS = 100;

interface Change {
  phase: string | undefined;
  /** Set for the first change after a pause or a new phase, if the run waits at a gate. */
  isAtGate?: boolean;
  getSnapshot(): { resource: WorkloadResource };
}

interface Throttle {
  cancel(): void;
  /** The phase at the last signal. */
  phase: string | undefined;
  /** The latest change that no signal has announced yet. */
  change?: Change;
}

interface Options {
  clusters: Clusters;
  liveWorkloads: Pick<LiveWorkloads, 'getSnapshot'>;
  audience: ActiveViewers;
  stops: Pick<StopRegistry, 'onChange'>;
  signals: SignalsService;
  clock: Clock;
  logger: LoggerService;
}

/**
 * Signals a workload change to the browsers of users who may read it. Sends only the uid: they
 * fetch the rest with their own permissions.
 */
export class WorkloadSignals {
  readonly #options: Options;
  /** By uid, the workloads that have a timer. */
  readonly #throttled = new Map<string, Throttle>();
  #unsubscribe: Array<() => void> = [];

  constructor(options: Options) {
    this.#options = options;
  }

  start(): void {
    const { clusters, liveWorkloads, stops } = this.#options;
    stops.onChange(() => this.#announceStops());
    this.#unsubscribe = [...clusters.values()].flatMap(store => {
      const { workloads, workflows } = store;
      const notify = (workload: AgentWorkload) =>
        this.#scheduleSignal(workload.metadata.uid, {
          phase: workload.status?.phase,
          getSnapshot: () => liveWorkloads.getSnapshot(store, workload),
        });
      return [
        // The initial list of a namespace is not a change.
        workloads.onChange(workload => {
          const { namespace } = workload.metadata;
          if (store.resolve(namespace, ['workloads']).isListed)
            notify(workload);
        }),
        onExternalRunChange(store, notify),
        workflows.onChange(({ metadata: { labels, namespace = '' } }) => {
          const name = labels?.[LABELS.workload];
          const workload = name && workloads.get({ namespace, name });
          if (workload && store.resolve(namespace, ['workflows']).isListed)
            notify(workload);
        }),
      ];
    });
  }

  stop(): void {
    this.#unsubscribe.forEach(unsubscribe => unsubscribe());
    this.#throttled.forEach(({ cancel }) => cancel());
    this.#unsubscribe = [];
    this.#throttled.clear();
  }

  /** Signals the first change and each new phase at once. Other changes share one signal at the end of each interval. */
  #scheduleSignal(uid: string, change: Change): void {
    const throttled = this.#throttled.get(uid);
    if (throttled && throttled.phase === change.phase) {
      throttled.change = { ...throttled.change, ...change };
      return;
    }
    if (this.#options.audience.isEmpty) return;
    throttled?.cancel();
    // The timer lets the caches' other listeners finish first.
    const { phase } = change;
    const isAtGate = phase === 'Suspended';
    this.#startTimer(uid, 0, { phase, change: { ...change, isAtGate } });
  }

  #startTimer(
    uid: string,
    delayMs: number,
    state: Omit<Throttle, 'cancel'>,
  ): void {
    const { clock, logger } = this.#options;
    const cancel = clock.schedule(() => {
      const latest = this.#throttled.get(uid)?.change;
      this.#throttled.delete(uid);
      if (!latest) return;
      this.#startTimer(uid, THROTTLE_MS, { phase: latest.phase });
      this.#publish(uid, latest).catch(error =>
        logger.debug('Failed to publish signal', { error }),
      );
    }, delayMs);
    this.#throttled.set(uid, { ...state, cancel });
  }

  async #publish(
    uid: string,
    { getSnapshot, isAtGate }: Change,
  ): Promise<void> {
    const { audience, signals } = this.#options;
    const { resource } = getSnapshot();
    const people = audience.listReaders(resource);
    if (people.length === 0) return;
    // The page of an archived workload doesn't know the UID of a new one with its name.
    for (const changed of new Set([
      uid,
      audience.findArchived(resource) ?? uid,
    ])) {
      const message: WorkloadSignal = {
        uid: changed,
        ...(isAtGate && { isAtGate }),
      };
      await signals.publish({
        recipients:
          people.length > MAX_RECIPIENTS
            ? { type: 'broadcast' }
            : { type: 'user', entityRef: people },
        channel: SIGNAL_CHANNEL,
        message,
      });
    }
  }

  /** Any signed-in user may hear of this. What they may see of the stops, they fetch. */
  #announceStops(): void {
    const { signals, logger } = this.#options;
    const message: WorkloadSignal = { uid: STOPS_SIGNAL_UID };
    signals
      .publish({
        recipients: { type: 'broadcast' },
        channel: SIGNAL_CHANNEL,
        message,
      })
      .catch(error => logger.debug('Failed to publish signal', { error }));
  }
}
