import { randomUUID } from 'node:crypto';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  agentWorkloadCreatePermission,
  ANNOTATIONS,
  writeYaml,
  type AgentWorkload,
  type ApprovalReceipt,
  type ApprovalRequest,
  type LaunchPreview,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { ConflictError, InputError, NotAllowedError } from '@backstage/errors';
import { NotAdmittedError } from '../../core/admission/admission';
import { computeLaunchId } from '../../core/api/launch/buildLaunchSpec';
import type { Person } from '../../core/api/callers/CallerResolver';
import { createWorkload } from '../../core/api/launch/createWorkload';
import {
  type PreparedLaunch,
  prepareLaunch,
} from '../../core/api/launch/prepareLaunch';
import { assertNoProblems } from '../../core/api/launch/validateRunStart';
import { listReadsUserWarnings } from '../../core/domain/actions/actionDescriptors';
import {
  buildRequestContent,
  type RequestContent,
} from '../../core/domain/contract/requestContent';
import { computeDigest } from '../../core/domain/digest';
import { FALLBACK_GATE_SECONDS } from '../../core/domain/pipeline/gateSeconds';
import type { Problem } from '../../core/domain/pipeline/problem';
import { listRepeatedSpecs } from '../../core/domain/workload/launch/listRepeatedSpecs';
import { areSpecsEquivalent } from '../../core/domain/workload/spec';
import { resolveActionDescriptors } from '../../core/execution/resolveActionDescriptors';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { requireEnvironment } from '../../core/kube/namespaces/requireNamespace';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import type { StoredRequest } from '../../core/storage/RequestStore';
import type { RequestServices } from './services';
import { normalizeRequest } from './normalizeRequest';
import { buildRequestParameters } from './buildRequestParameters';
import { toAskedApproval } from './toApprovalView';
import { assertBelowLimit, isAbandoned } from './openRequestLimit';
import { getWebhookTarget } from './WebhookDispatcher';
import { formatServiceCaller } from './answers';
import { formatApplyCommand } from '../../core/runtime/installerCommands';

/** An API call, with its caller and target namespace. */
interface ApprovalCall {
  request: ApprovalRequest;
  credentials: BackstageCredentials;
  /** Undefined if a service calls on its own behalf. */
  person: Person | undefined;
  service: string | undefined;
  caller: string;
  /** The digest of the request as it was sent. */
  callDigest: string;
  /** Up to 0.4.0, a template's step sent the default timeout itself. This is the digest of that call. */
  legacyDigest?: string;
  id: string;
  cluster: string;
  namespace: string;
  pipeline: string;
}

/** A call that passed the checks, or has `problems`. */
interface ValidatedCall extends PreparedLaunch {
  content: RequestContent;
  annotations: Record<string, string>;
  /** Set if an earlier call with this key has created the workload. */
  existingUid?: string;
}

type RequestLaunch = Omit<ValidatedCall, 'content'>;

const CONFIG_KEY = 'agentWorkloads.approvals';

/**
 * Stores a request, and launches a workload that consists of a single gate. Idempotent per caller and key, even after
 * the workload is gone. Only the backend's own requests pass `requester`, the entity that they are for.
 */
export async function submitRequest(
  services: RequestServices,
  request: ApprovalRequest,
  credentials: BackstageCredentials,
  key?: string,
  requester?: string,
): Promise<ApprovalReceipt> {
  const { clock, portalUrl, approvalsConfig } = services;
  const { requests } = services.execution;
  const call = await resolveCall(
    services,
    request,
    credentials,
    key,
    requester,
  );
  const { id, cluster, namespace, caller, callDigest } = call;
  const receipt = (uid: string, isNew: boolean, warnings: string[] = []) => ({
    ...toAskedApproval({ cluster, namespace, name: id, uid }, portalUrl),
    isNew,
    warnings,
  });
  const existing = await findExisting(services, call);
  // Only the caller's key gives this id, so the request is theirs.
  if (existing && !existing.caller) await requests.recordCaller(id, caller);
  if (existing?.workloadUid !== undefined)
    return receipt(existing.workloadUid, false, existing.warnings);
  const { content, existingUid, ...launch } = await checkCall(services, call);
  const { warnings } = launch;
  if (existingUid !== undefined) {
    // Without a row, the database has lost the request. Storing it again could run its actions twice.
    await requests.bindToWorkload(id, existingUid);
    return receipt(existingUid, false, warnings);
  }
  assertNoProblems(launch.problems, 'Nobody can be asked');
  const row = {
    id,
    cluster,
    namespace,
    caller,
    callDigest,
    warnings,
    createdAt: clock.now().toISOString(),
    webhook: call.request.webhook ?? undefined,
    metadata: call.request.metadata ?? undefined,
  };
  // Parallel calls can take the last slots while decided requests still count. `assertBelowLimit` closes those, or
  // throws.
  while (!(await requests.add(row, content, approvalsConfig.maxOpenRequests)))
    await assertBelowLimit(services, { id, caller });
  // Two calls with this key may have come at the same time.
  assertSameCallDigest(await requests.get(id), call);
  const { uid, isNew } = await createOrFind(services, launch).catch(
    async error => {
      // Without an answer from the cluster, the workload may still appear, and then it needs its row.
      if (!hasErrorName(error, 'ServiceUnavailableError'))
        await requests.discard(row);
      throw error;
    },
  );
  await requests.bindToWorkload(id, uid);
  return receipt(uid, isNew, warnings);
}

/** True if this is the workload of a request that the backend itself has made. */
export async function isOwnRequest(
  services: RequestServices,
  { name, uid }: { name: string; uid: string },
): Promise<boolean> {
  const { auth, execution } = services;
  const { principal } = await auth.getOwnServiceCredentials();
  const { caller, workloadUid = uid } =
    (await execution.requests.get(name)) ?? {};
  return (
    caller === formatServiceCaller(principal.subject) && workloadUid === uid
  );
}

/** Runs the checks of `submitRequest` without creating anything. */
export async function previewRequest(
  services: RequestServices,
  request: ApprovalRequest,
  credentials: BackstageCredentials,
  key?: string,
): Promise<LaunchPreview> {
  const call = await resolveCall(services, request, credentials, key);
  const existing = await findExisting(services, call);
  const { workload, terms, problems, warnings } =
    existing?.workloadUid === undefined
      ? await checkCall(services, call)
      : await prepareCall(services, call);
  return {
    name: call.id,
    manifest: writeYaml(workload),
    terms,
    warnings,
    problems: problems.map(({ field, message }) => ({
      ...(field && { field }),
      message,
    })),
  };
}

/** The request that was already submitted with this key. Throws if its content differs. */
async function findExisting(
  services: RequestServices,
  call: ApprovalCall,
): Promise<StoredRequest | undefined> {
  const { execution, clusters, clock } = services;
  const { id: name, cluster, namespace } = call;
  const existing = await execution.requests.get(name);
  if (existing && isAbandoned(existing, clock.now())) {
    const store = getClusterOrThrow(clusters, cluster);
    if (!(await store.readWorkload({ namespace, name }))) {
      await execution.requests.discard(existing);
      return undefined;
    }
  }
  assertSameCallDigest(existing, call);
  return existing;
}

/** Everything that can refuse a new request, including the cluster's schema and admission. */
async function checkCall(
  services: RequestServices,
  call: ApprovalCall,
): Promise<ValidatedCall> {
  const launch = await prepareCall(services, call);
  const { metadata } = launch.workload;
  const existing = await launch.store.readWorkload(metadata);
  if (existing) {
    if (!isSameWorkload(launch, existing))
      throw idempotencyConflictError(call.id);
    assertSameCallDigest(await services.execution.requests.get(call.id), call);
    return { ...launch, existingUid: existing.metadata.uid };
  }
  if (launch.problems.length > 0) return launch;
  await assertBelowLimit(services, call);
  try {
    await createRequestWorkload(services, launch, { dryRun: true });
  } catch (error) {
    if (hasErrorName(error, 'InputError')) {
      const message = `The cluster refuses its workload: ${error.message}`;
      return {
        ...launch,
        problems: [{ code: 'Refused', field: '', message }],
      };
    }
    // Any other conflict means that a parallel call with this key was faster.
    if (
      error instanceof NotAdmittedError ||
      !hasErrorName(error, 'ConflictError')
    )
      throw error;
  }
  return launch;
}

async function resolveCall(
  services: RequestServices,
  sent: ApprovalRequest,
  credentials: BackstageCredentials,
  key: string = randomUUID(),
  requester?: string,
): Promise<ApprovalCall> {
  const { auth, callers, approvalsConfig: config } = services;
  const service = auth.isPrincipal(credentials, 'service')
    ? credentials.principal.subject
    : undefined;
  if (service !== undefined && !requester && !config.services.includes(service))
    throw new NotAllowedError(
      `The service ${service} can't send requests on its own. Use a user's token, or add the service to ${CONFIG_KEY}.services in app-config`,
    );
  const person =
    service === undefined
      ? await callers.assertPerson(
          credentials,
          'Sign in to request an approval',
        )
      : undefined;
  const request = normalizeRequest(sent);
  const cluster = request.cluster ?? config.cluster;
  const namespace = request.namespace ?? config.namespace;
  if (!cluster || !namespace)
    throw new InputError(
      `Approval requests aren't configured. Set ${CONFIG_KEY}.cluster and ${CONFIG_KEY}.namespace in app-config, or cluster and namespace in the request`,
    );
  const by = person?.userEntityRef ?? formatServiceCaller(service ?? '');
  const launchId = computeLaunchId({ by, cluster, namespace, key });
  return {
    request,
    credentials,
    cluster,
    namespace,
    person: requester
      ? { userEntityRef: requester, ownershipEntityRefs: [] }
      : person,
    service,
    caller: by,
    callDigest: computeCallDigest(sent),
    ...(sent.origin && {
      legacyDigest: computeCallDigest({
        timeout: FALLBACK_GATE_SECONDS,
        ...sent,
      }),
    }),
    id: `approval-${launchId.slice(0, 16)}`,
    pipeline: request.pipeline ?? config.pipeline,
  };
}

async function prepareCall(
  services: RequestServices,
  call: ApprovalCall,
): Promise<ValidatedCall> {
  const { execution, approvalsConfig } = services;
  const { request, credentials, person, cluster, namespace } = call;
  const pipeline = await getPipeline(services, call);
  if (request.webhook)
    getWebhookTarget(request.webhook, approvalsConfig.webhooks);
  const { content, proposal } = buildRequestContent(request);
  const descriptorResult = await resolveActionDescriptors(
    proposal,
    execution.registry,
  );
  if ('problem' in descriptorResult)
    throw new InputError(descriptorResult.problem);
  const digest = computeDigest(content);
  const launch = await prepareLaunch(
    services,
    {
      cluster,
      namespace,
      name: call.id,
      objective: request.title,
      pipeline: { name: call.pipeline },
      parameters: buildRequestParameters(pipeline, {
        request,
        proposal,
        digest,
      }),
      approval: {
        mode: request.mode ?? 'Manual',
        approvers: toUniqueRefs(request.approvers),
        requiredApprovals: request.requiredApprovals ?? undefined,
        mustInclude: toUniqueRefs(request.mustInclude),
      },
      timeouts: { suspendGate: request.timeout ?? undefined },
      fallbackGateSeconds: FALLBACK_GATE_SECONDS,
    },
    person,
    credentials,
  );
  const problems = [
    ...launch.problems,
    ...(await checkApproverCount(services, launch)),
  ];
  const warnings = [
    ...launch.warnings,
    ...(descriptorResult.warnings ?? []),
    ...listReadsUserWarnings(descriptorResult.uses),
  ];
  const annotations = {
    [ANNOTATIONS.launchId]: call.id,
    ...(call.service && { [ANNOTATIONS.requestingService]: call.service }),
  };
  return { ...launch, problems, warnings, content, annotations };
}

/**
 * Too few approvers is only a warning at a manual launch. Here it is an error: a client would only notice at the
 * deadline.
 */
async function checkApproverCount(
  services: RequestServices,
  { terms }: PreparedLaunch,
): Promise<Problem[]> {
  const { approverValidator } = services;
  let [check] = await approverValidator.check([terms]);
  if (check?.hasTooFew) [check] = await approverValidator.check([terms], true);
  if (!check?.hasTooFew) return [];
  const message = `${check.problems.join('. ')}. Name more approvers`;
  return [{ code: 'NoApprover', field: 'approvers', message }];
}

/** Checks the permission first, so that unauthorized callers learn nothing about a namespace or its templates. */
async function getPipeline(
  services: RequestServices,
  { credentials, cluster, namespace, pipeline: name }: ApprovalCall,
) {
  const { clusters, namespacePermissions } = services;
  const store = getClusterOrThrow(clusters, cluster);
  await namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadCreatePermission,
    [{ cluster, namespace, template: { name } }],
    `ask for approval with the pipeline ${name}`,
  );
  requireEnvironment(store, namespace, 'create approval requests');
  const pipeline = store.templates.get({ namespace, name });
  if (!pipeline)
    throw new InputError(
      `There is no pipeline ${name} in the namespace ${namespace} of the cluster "${cluster}". Check ${CONFIG_KEY}, or run: ${formatApplyCommand('examples/approvals/pipeline.yaml', namespace)}`,
    );
  return pipeline;
}

/** After an error, looks for the workload: the cluster may have created it even though the response was lost. */
async function createOrFind(
  services: RequestServices,
  launch: RequestLaunch,
): Promise<{ uid: string; isNew: boolean }> {
  const { metadata } = launch.workload;
  try {
    const created = await createRequestWorkload(services, launch, {
      dryRun: false,
    });
    return { uid: created.metadata.uid, isNew: true };
  } catch (error) {
    const existing = await launch.store.readWorkload(metadata);
    if (!existing || !isSameWorkload(launch, existing)) throw error;
    return {
      uid: existing.metadata.uid,
      isNew: !hasErrorName(error, 'ConflictError'),
    };
  }
}

/** Ignores changed defaults. The row's `callDigest` compares the calls exactly. */
function isSameWorkload(
  launch: PreparedLaunch,
  existing: AgentWorkload,
): boolean {
  return listRepeatedSpecs(launch, existing).some(spec =>
    areSpecsEquivalent(existing.spec, spec),
  );
}

/** A task that asked in 0.3.0 repeats its call with what it has since found in its steps. */
function computeCallDigest(sent: ApprovalRequest): string {
  if (!sent.origin) return computeDigest(sent);
  const { template, task, parameters } = sent.origin;
  return computeDigest({ ...sent, origin: { template, task, parameters } });
}

function createRequestWorkload(
  services: RequestServices,
  { store, workload: { metadata, spec }, by, annotations }: RequestLaunch,
  { dryRun }: { dryRun: boolean },
) {
  return createWorkload(
    store,
    { metadata: { ...metadata, annotations }, spec },
    { ...services, by, dryRun },
  );
}

function assertSameCallDigest(
  existing: StoredRequest | undefined,
  { callDigest, legacyDigest = callDigest }: ApprovalCall,
) {
  if (existing && ![callDigest, legacyDigest].includes(existing.callDigest))
    throw idempotencyConflictError(existing.id);
}

function idempotencyConflictError(id: string): ConflictError {
  return new ConflictError(
    `This key was already used for ${id} with other content. Use a new key for another request`,
  );
}

/** People write refs in any letter case, and without the namespace `default`. */
function normalizeEntityRef(ref: string): string {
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

/** Clients often join several lists of approvers, and the CRD refuses duplicates. */
function toUniqueRefs(refs?: readonly string[] | null): string[] | undefined {
  return refs ? [...new Set(refs.map(normalizeEntityRef))] : undefined;
}
