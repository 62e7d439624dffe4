import { NotFoundError } from '@backstage/errors';
import type {
  RequestResult,
  SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { PLATFORM_MANAGER } from '../../../core/domain/fieldManagers';
import type {
  ClusterObjects,
  KubeObject,
} from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';
import { skippedCheck } from './environmentChecks';
import { computeReadiness } from '../apply/readiness';
import {
  sortObjectsNewestFirst,
  diagnoseNotReady,
} from '../apply/diagnoseNotReady';
import { findConditionWithStatus } from '../apply/findPodBlocker';
import { tryKubeCall } from '../apply/kubeFailures';

const PREPARE_JOB_NAME = 'agent-workloads-prepare';
const CHECK_TITLE = 'Bucket and database';

/** Newest first: each change to the environment creates another Job. */
const filterPrepareJobs = (jobs: readonly KubeObject[]) =>
  sortObjectsNewestFirst(jobs).filter(
    ({ metadata }) =>
      metadata.labels?.['app.kubernetes.io/name'] === PREPARE_JOB_NAME,
  );

/** False also if the Jobs can't be read. */
export async function isPrepareJobRunning(
  objects: ClusterObjects,
  namespace: string,
): Promise<boolean> {
  const jobs = await tryKubeCall(() => objects.list(KINDS.jobs, { namespace }));
  const [job] = 'value' in jobs ? filterPrepareJobs(jobs.value) : [];
  return computeReadiness(job).state === 'Waiting';
}

/** The latest result of the Job that checks and prepares the bucket and the database. */
export function checkPrepareJob(
  jobs: readonly KubeObject[],
  pods: readonly KubeObject[],
): SetupLine {
  const [job] = filterPrepareJobs(jobs);
  if (!job)
    return skippedCheck(
      `the Job ${PREPARE_JOB_NAME} is gone. Apply the environment again to check`,
      CHECK_TITLE,
    );
  const { state, message = '' } = computeReadiness(job);
  const end = (['Complete', 'Failed'] as const)
    .map(type => findConditionWithStatus(job.status ?? {}, type, 'True'))
    .find(Boolean);
  const checkedAt = ['Checked', end?.lastTransitionTime]
    .filter(Boolean)
    .join(' ');
  if (state === 'Ready')
    return { what: CHECK_TITLE, healthy: true, reason: checkedAt };
  const selector = Object.entries(job.spec?.selector?.matchLabels ?? {});
  const diagnosis = diagnoseNotReady(
    pods.filter(({ metadata: { labels } }) =>
      selector.every(([label, value]) => labels?.[label] === value),
    ),
    [],
  );
  return diagnosis || state === 'Failed'
    ? {
        what: CHECK_TITLE,
        healthy: false,
        reason: `${checkedAt}: ${diagnosis ?? message}`,
      }
    : skippedCheck(
        `the Job ${job.metadata.name} (${job.metadata.creationTimestamp}) ${message}`,
        CHECK_TITLE,
      );
}

/** The cluster adds them to tie pods to their Job. */
const JOB_CONTROLLER_LABEL =
  /^(batch\.kubernetes\.io\/)?(controller-uid|job-name)$/;

interface JobSpec {
  selector?: object;
  ttlSecondsAfterFinished?: number;
  template?: { metadata?: { labels?: Record<string, string> } };
}

/**
 * Reruns the Job, even if one is still waiting on an old address. It gets no TTL, so that its result stays readable.
 */
export async function runPrepareJob(
  objects: ClusterObjects,
  namespace: string,
): Promise<RequestResult> {
  const kind = KINDS.jobs;
  const jobs = filterPrepareJobs(await objects.list(kind, { namespace }));
  const [job] = jobs;
  if (!job)
    throw new NotFoundError(
      `The Job ${PREPARE_JOB_NAME} of the environment ${namespace} is gone. Apply the environment again: this makes and runs the Job`,
    );
  const { apiVersion, metadata } = job;
  const { name, labels, annotations } = metadata;
  const {
    selector: _selector,
    ttlSecondsAfterFinished: _ttl,
    template,
    ...spec
  } = job.spec as JobSpec;
  const podLabels = Object.entries(template?.metadata?.labels ?? {}).filter(
    ([label]) => !JOB_CONTROLLER_LABEL.test(label),
  );
  const pod = {
    ...template,
    metadata: { ...template?.metadata, labels: Object.fromEntries(podLabels) },
  };
  for (const old of jobs)
    await objects.remove(kind, old.metadata, old.metadata.uid);
  const bareJob = {
    apiVersion,
    kind: 'Job',
    metadata: { namespace, name, labels, annotations },
  };
  const options = { fieldManager: PLATFORM_MANAGER };
  // A manager that applies a field must re-apply it every time. So the spec, which includes the cluster's defaults, is
  // only created.
  await objects.create(
    kind,
    { ...bareJob, spec: { ...spec, template: pod } },
    options,
  );
  // Pruning finds only what was applied.
  await objects.apply(kind, bareJob, options);
  return { changed: true, message: `The Job ${name} runs` };
}
