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
import { notChecked } from './environmentChecks';
import { PLATFORM_MANAGER } from './objectNames';
import { readinessOf } from './readiness';
import { newestFirst, whyNotReady } from './whyNotReady';
import { conditionOf } from './whyPodWaits';

const NAME = 'agent-workloads-prepare';
const WHAT = 'Bucket and database';

/** Newest first: each change of the environment makes another one. */
const prepareJobs = (jobs: readonly KubeObject[]) =>
  newestFirst(jobs).filter(
    ({ metadata }) => metadata.labels?.['app.kubernetes.io/name'] === NAME,
  );

/** What the Job said last that checks and prepares the bucket and the database. */
export function prepareLine(
  jobs: readonly KubeObject[],
  pods: readonly KubeObject[],
): SetupLine {
  const [job] = prepareJobs(jobs);
  if (!job)
    return notChecked(
      `the Job ${NAME} is gone. Apply the environment again to check`,
      WHAT,
    );
  const { state, message = '' } = readinessOf(job);
  const end = (['Complete', 'Failed'] as const)
    .map(type => conditionOf(job.status ?? {}, type, 'True'))
    .find(Boolean);
  const at = ['Checked', end?.lastTransitionTime].filter(Boolean).join(' ');
  if (state === 'Ready') return { what: WHAT, healthy: true, reason: at };
  const own = Object.entries(job.spec?.selector?.matchLabels ?? {});
  const why = whyNotReady(
    pods.filter(({ metadata: { labels } }) =>
      own.every(([label, value]) => labels?.[label] === value),
    ),
    [],
  );
  return why || state === 'Failed'
    ? { what: WHAT, healthy: false, reason: `${at}: ${why ?? message}` }
    : notChecked(
        `the Job ${job.metadata.name} (${job.metadata.creationTimestamp}) ${message}`,
        WHAT,
      );
}

/** The cluster adds them to tie pods to their Job. */
const TIE = /^(batch\.kubernetes\.io\/)?(controller-uid|job-name)$/;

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
  const jobs = prepareJobs(await objects.list(kind, { namespace }));
  const [job] = jobs;
  if (!job)
    throw new NotFoundError(
      `The Job ${NAME} of the environment ${namespace} is gone. Apply the environment again: this makes and runs the Job`,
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
    ([label]) => !TIE.test(label),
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
