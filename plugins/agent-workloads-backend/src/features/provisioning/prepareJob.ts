import { NotFoundError } from '@backstage/errors';
import type {
  RequestResult,
  SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ClusterObjects,
  KubeObject,
} from '../../core/kube/ClusterObjects';
import { KINDS } from '../../core/kube/kinds';
import { skippedCheck } from './environmentChecks';
import { PLATFORM_MANAGER } from './objectNames';
import { computeReadiness } from './readiness';
import { sortObjectsNewestFirst, diagnoseNotReady } from './diagnoseNotReady';
import { findConditionWithStatus } from './findPodBlocker';

const PREPARE_JOB_NAME = 'agent-workloads-prepare';
const CHECK_TITLE = 'Bucket and database';

/** Newest first: each change of the environment makes another one. */
const filterPrepareJobs = (jobs: readonly KubeObject[]) =>
  sortObjectsNewestFirst(jobs).filter(
    ({ metadata }) =>
      metadata.labels?.['app.kubernetes.io/name'] === PREPARE_JOB_NAME,
  );

/** What the Job said last that checks and prepares the bucket and the database. */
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
  const at = ['Checked', end?.lastTransitionTime].filter(Boolean).join(' ');
  if (state === 'Ready')
    return { what: CHECK_TITLE, healthy: true, reason: at };
  const own = Object.entries(job.spec?.selector?.matchLabels ?? {});
  const why = diagnoseNotReady(
    pods.filter(({ metadata: { labels } }) =>
      own.every(([label, value]) => labels?.[label] === value),
    ),
    [],
  );
  return why || state === 'Failed'
    ? { what: CHECK_TITLE, healthy: false, reason: `${at}: ${why ?? message}` }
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

/** Runs the Job again, also if one still waits for an old address. It gets no time to live, so that its answer stays. */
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
  const { name, labels } = metadata;
  const {
    selector: _selector,
    ttlSecondsAfterFinished: _ttl,
    template,
    ...spec
  } = job.spec as JobSpec;
  const own = Object.entries(template?.metadata?.labels ?? {}).filter(
    ([label]) => !JOB_CONTROLLER_LABEL.test(label),
  );
  const pod = { ...template, metadata: { labels: Object.fromEntries(own) } };
  for (const old of jobs)
    await objects.remove(kind, old.metadata, old.metadata.uid);
  const again = {
    apiVersion,
    kind: 'Job',
    metadata: { namespace, name, labels },
  };
  const options = { fieldManager: PLATFORM_MANAGER };
  // Who applies a field must apply it again each time. So the spec with the defaults of the cluster is only created.
  await objects.create(
    kind,
    { ...again, spec: { ...spec, template: pod } },
    options,
  );
  // Pruning finds only what was applied.
  await objects.apply(kind, again, options);
  return { changed: true, message: `The Job ${name} runs` };
}
