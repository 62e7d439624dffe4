import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError } from '@backstage/errors';
import type {
  AuthorizedArtifacts,
  ReadOptions,
} from '../artifacts/AuthorizedArtifacts';
import type { WorkloadRef } from '../permissions/resource';
import type { Portal } from '../portalActions/Portal';
import type { AuthorizedWorkloads } from '../workloads/AuthorizedWorkloads';
import { approvalView } from './approvalView';

interface Options {
  workloads: Pick<AuthorizedWorkloads, 'get'>;
  artifacts: Pick<AuthorizedArtifacts, 'read'>;
  portal: Pick<Portal, 'requests'>;
  portalUrl: string;
}

/** Tells how requests stand, to callers who may read their workloads and artifacts. */
export class ApprovalAnswers {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async ofId(id: string, caller: ReadOptions): Promise<Approval> {
    const request = await this.#options.portal.requests.get(id);
    const missing = new NotFoundError(
      `There is no request ${id} that you may read. Perhaps somebody deleted it`,
    );
    if (!request) throw missing;
    const { cluster, namespace, workloadUid: uid, delivery } = request;
    const ref = { cluster, namespace, name: id, uid };
    const approval = await this.ofWorkload(ref, caller).catch(error => {
      throw NotFoundError.is(error) ? missing : error;
    });
    const { problem: webhookProblem } = delivery;
    return { ...approval, ...(webhookProblem && { webhookProblem }) };
  }

  /** Only the first attempt counts: a program takes one answer. */
  async ofWorkload(ref: WorkloadRef, caller: ReadOptions): Promise<Approval> {
    const { workloads, artifacts, portalUrl } = this.#options;
    const workload = await workloads.get({ ...ref, attempt: 1 }, caller);
    const first = { ...ref, uid: workload.uid, attempt: 1 };
    const { seen, files } = await artifacts.read(first, caller);
    const gate = workload.gateHistory.at(-1);
    const { trusted } =
      seen.gates().find(one => one.gate.nodeId === gate?.nodeId) ?? {};
    return approvalView({
      ...{ workload, gate, portalUrl },
      dossier: trusted && (await files.dossierOf(trusted)),
      proposal: trusted && (await files.proposalOf(trusted)),
    });
  }
}
