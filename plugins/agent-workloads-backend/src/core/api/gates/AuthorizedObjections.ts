import {
  type GateLink,
  type Objection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { stringifyError } from '@backstage/errors';
import type { Dossier } from '../../domain/gate/dossier';
import { computeObjectionKey } from '../../domain/gate/objections';
import type { Clusters } from '../../kube/Clusters';
import { ignoreNotFound } from '../../runtime/ignoreNotFound';
import type { AuthorizedWorkloads } from '../workloads/AuthorizedWorkloads';
import type { ObjectionStore } from '../../storage/ObjectionStore';

interface Options {
  objections: Pick<ObjectionStore, 'find'>;
  clusters: Clusters;
  workloads: Pick<AuthorizedWorkloads, 'loadAttempt'>;
  logger: LoggerService;
}

interface PipelineRef {
  cluster: string;
  namespace: string;
  pipeline: string;
}

/** Each earlier run costs a lookup. Objections from further runs are shown without their details. */
const MAX_RUNS = 20;

/** Shows earlier objections at a gate. Who objected, and why, is only for callers who may read that run. */
export class AuthorizedObjections {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** In the order of the gate's actions. */
  async list(
    ref: PipelineRef,
    dossier: Dossier,
    credentials: BackstageCredentials,
  ): Promise<Array<Objection | undefined>> {
    const keys = dossier.actions.map(({ proposed }) =>
      computeObjectionKey(proposed),
    );
    const found = await this.#find(ref, dossier, keys);
    const links = new Map(
      [...found.values()].flatMap(({ gate }) =>
        gate ? [[gate.uid, gate]] : [],
      ),
    );
    const readable = new Set<string | undefined>();
    for (const link of [...links.values()].slice(-MAX_RUNS))
      if (await this.#mayRead(ref, link, credentials)) readable.add(link.uid);
    return keys.map(key => {
      const objection = found.get(key);
      return !objection || readable.has(objection.gate?.uid)
        ? objection
        : { kind: objection.kind, at: objection.at };
    });
  }

  async #find(
    ref: PipelineRef,
    { gate }: Dossier,
    keys: readonly string[],
  ): Promise<Map<string, Objection>> {
    const { objections, clusters, logger } = this.#options;
    const clusterUid = clusters.get(ref.cluster)?.clusterUid;
    if (!clusterUid || keys.length === 0 || gate.terms.mode === 'Policy')
      return new Map();
    try {
      const scope = { ...gate, ...ref, clusterUid };
      return await objections.find(scope, keys, gate.resolution?.at);
    } catch (error) {
      // The gate's verdict reports this too, and approvers must still be able to decide.
      logger.warn('Failed to read objections', {
        error: stringifyError(error),
      });
      return new Map();
    }
  }

  async #mayRead(
    { cluster, namespace }: PipelineRef,
    { workload: name, uid, attempt }: GateLink,
    credentials: BackstageCredentials,
  ): Promise<boolean> {
    const run = { cluster, namespace, name, uid, attempt };
    const loading = this.#options.workloads.loadAttempt(run, { credentials });
    return (await loading.catch(ignoreNotFound)) !== undefined;
  }
}
