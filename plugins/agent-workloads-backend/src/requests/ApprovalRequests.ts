import { randomUUID } from 'node:crypto';
import type {
  AuthService,
  BackstageCredentials,
} from '@backstage/backend-plugin-api';
import {
  agentWorkloadCreatePermission,
  ANNOTATIONS,
  writeYaml,
  type ApprovalRequest,
  type AskedApproval,
  type LaunchPreview,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { ConflictError, InputError, NotAllowedError } from '@backstage/errors';
import type { ApprovalsConfig } from '../config/approvalsConfig';
import type { Clock } from '../controller/Clock';
import { digestOf } from '../domain/digest';
import { gateSecondsOf } from '../domain/pipeline/gateSeconds';
import {
  contentOfRequest,
  type RequestContent,
} from '../domain/request/requestContent';
import { requestParameters } from '../domain/request/requestParameters';
import type { Problem } from '../domain/pipeline/problem';
import { askSame } from '../domain/workload/spec';
import type { Sealer } from '../integrity/Sealer';
import { assertListed, clusterNamed } from '../inventory/Clusters';
import type { Portal } from '../portalActions/Portal';
import { readUses } from '../portalActions/readUses';
import type { Callers, Person } from '../workloads/Callers';
import { assertNoProblems } from '../workloads/checkStart';
import { createWorkload } from '../workloads/createWorkload';
import { launchIdOf } from '../workloads/launchSpec';
import {
  prepareLaunch,
  type LaunchOptions,
  type PreparedLaunch,
} from '../workloads/prepareLaunch';
import { askedApproval } from './approvalView';
import type { StoredRequest } from './RequestTable';
import { secretFor } from './webhookTarget';

interface Options extends LaunchOptions {
  callers: Pick<Callers, 'assertPerson'>;
  auth: AuthService;
  portal: Pick<Portal, 'requests' | 'registry'>;
  approvalsConfig: ApprovalsConfig;
  portalUrl: string;
  gateSeconds: number;
  sealer: Sealer;
  clock: Clock;
}

/** A call, with who makes it and where it asks. */
interface Call {
  request: ApprovalRequest;
  credentials: BackstageCredentials;
  /** Undefined if a service asks alone. */
  person: Person | undefined;
  id: string;
  cluster: string;
  namespace: string;
  pipeline: string;
}

const SECTION = 'agentWorkloads.approvals';

/** Takes what programs ask. Stores it, and launches a workload that is only a gate. */
export class ApprovalRequests {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** The same caller and key ask only once, also if the workload is gone. */
  async ask(
    request: ApprovalRequest,
    credentials: BackstageCredentials,
    key?: string,
  ): Promise<AskedApproval> {
    const { portal, clock, portalUrl } = this.#options;
    const { requests } = portal;
    const call = await this.#callOf(request, credentials, key);
    const { id, cluster, namespace } = call;
    const callDigest = digestOf(request);
    const known = await requests.get(id);
    assertSame(known, callDigest);
    let uid = known?.workloadUid;
    if (uid === undefined) {
      const { content, ...launch } = await this.#prepare(call);
      assertNoProblems(launch.problems, 'Nobody can be asked');
      const createdAt = clock.now().toISOString();
      const webhook = request.webhook ?? undefined;
      await requests.add(
        { id, cluster, namespace, callDigest, createdAt, webhook },
        content,
      );
      // Two calls with this key may have come at the same time.
      assertSame(await requests.get(id), callDigest);
      uid = await this.#create(launch);
      await requests.bind(id, uid);
    }
    return askedApproval({ cluster, namespace, name: id, uid }, portalUrl);
  }

  /** Checks everything, and asks nobody. */
  async preview(
    request: ApprovalRequest,
    credentials: BackstageCredentials,
  ): Promise<LaunchPreview> {
    const call = await this.#callOf(request, credentials);
    const { workload, terms, problems, warnings } = await this.#prepare(call);
    return {
      ...{ name: call.id, manifest: writeYaml(workload), terms, warnings },
      problems: problems.map(({ field, message }) => ({ field, message })),
    };
  }

  async #callOf(
    request: ApprovalRequest,
    credentials: BackstageCredentials,
    key: string = randomUUID(),
  ): Promise<Call> {
    const { auth, callers, approvalsConfig: config } = this.#options;
    const service = auth.isPrincipal(credentials, 'service')
      ? credentials.principal.subject
      : undefined;
    if (service !== undefined && !config.services.includes(service))
      throw new NotAllowedError(
        `The service ${service} may not ask without a person. Call with the token of a person, or add the service to ${SECTION}.services in the portal's config`,
      );
    const person =
      service === undefined
        ? await callers.assertPerson(credentials, 'Sign in to ask')
        : undefined;
    const cluster = request.cluster ?? config.cluster;
    const namespace = request.namespace ?? config.namespace;
    if (!cluster || !namespace)
      throw new InputError(
        `Nobody has said where people are asked. Set ${SECTION}.cluster and ${SECTION}.namespace in the portal's config, or cluster and namespace in the request`,
      );
    const by = person?.userEntityRef ?? `service ${service}`;
    const launchId = launchIdOf({ by, cluster, namespace, key });
    return {
      ...{ request, credentials, person, cluster, namespace },
      id: `approval-${launchId.slice(0, 16)}`,
      pipeline: request.pipeline ?? config.pipeline,
    };
  }

  async #prepare(
    call: Call,
  ): Promise<PreparedLaunch & { content: RequestContent }> {
    const { portal, approvalsConfig, gateSeconds } = this.#options;
    const { request, credentials, person, cluster, namespace } = call;
    const pipeline = await this.#pipelineOf(call);
    if (request.webhook) secretFor(request.webhook, approvalsConfig.webhooks);
    const { content, proposal } = contentOfRequest(request);
    const reading = await readUses(proposal, portal.registry);
    if ('problem' in reading) throw new InputError(reading.problem);
    const digest = digestOf(content);
    const launch = await prepareLaunch(
      this.#options,
      {
        ...{ cluster, namespace, name: call.id, objective: request.title },
        pipeline: { name: call.pipeline },
        parameters: requestParameters(pipeline, { request, proposal, digest }),
        approval: {
          mode: request.mode ?? 'Manual',
          approvers: request.approvers?.map(wholeRef),
          requiredApprovals: request.requiredApprovals ?? undefined,
          mustInclude: request.mustInclude?.map(wholeRef),
        },
        timeouts: {
          suspendGate:
            request.timeout ?? gateSecondsOf(pipeline) ?? gateSeconds,
        },
      },
      person,
      credentials,
    );
    const problems = [...launch.problems, ...(await this.#tooFew(launch))];
    return { ...launch, problems, content };
  }

  /** A person who launches gets a warning. A program would only learn it at the deadline. */
  async #tooFew({ terms }: PreparedLaunch): Promise<Problem[]> {
    const { absentApprovers } = this.#options;
    let [check] = await absentApprovers.check([terms]);
    if (check?.areTooFew) [check] = await absentApprovers.check([terms], true);
    if (!check?.areTooFew) return [];
    const message = `${check.problems.join('. ')}. Name more approvers`;
    return [{ code: 'NoApprover', field: 'approvers', message }];
  }

  /** Asks for the permission first, so that nobody else learns what a namespace or a template has. */
  async #pipelineOf({ credentials, cluster, namespace, pipeline: name }: Call) {
    const { clusters, namespacePermissions } = this.#options;
    const store = clusterNamed(clusters, cluster);
    await namespacePermissions.assertAllowed(
      credentials,
      agentWorkloadCreatePermission,
      [{ cluster, namespace }],
    );
    assertListed(store, namespace);
    const pipeline = store.templates.get({ namespace, name });
    if (!pipeline)
      throw new InputError(
        `The portal sees no pipeline ${name} in the namespace ${namespace} of the cluster "${cluster}". Check ${SECTION}, or run: kubectl apply -n ${namespace} -f examples/approvals/pipeline.yaml`,
      );
    return pipeline;
  }

  /** Returns the uid. After an error, looks for the workload: an earlier try may have created it and lost the answer. */
  async #create({ store, workload, by }: PreparedLaunch): Promise<string> {
    const { metadata, spec } = workload;
    const annotations = { [ANNOTATIONS.launchId]: metadata.name };
    try {
      const created = await createWorkload(
        store,
        { metadata: { ...metadata, annotations }, spec },
        { ...this.#options, by, dryRun: false },
      );
      return created.metadata.uid;
    } catch (error) {
      const there = await store.readWorkload(metadata);
      if (!there || !askSame(there.spec, spec)) throw error;
      return there.metadata.uid;
    }
  }
}

function assertSame(known: StoredRequest | undefined, callDigest: string) {
  if (known && known.callDigest !== callDigest)
    throw new ConflictError(
      `This key has already asked ${known.id} with other content. Use a new key for another request`,
    );
}

/** People write refs in any letter case, and without the namespace `default`. */
function wholeRef(ref: string): string {
  try {
    return stringifyEntityRef(parseEntityRef(ref.trim()));
  } catch {
    throw new InputError(
      `${JSON.stringify(
        ref,
      )} names no user or group. Write e.g. user:default/adam or group:default/platform`,
    );
  }
}
