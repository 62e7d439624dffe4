import {
  ANNOTATIONS,
  ARGO_API_VERSION,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  KINDS,
  type ObjectStore,
} from '@agent-workloads/dev-cluster/src/store';
import { aJobRun, getNow, LAST_STAGE } from '../aJobRun';
import { aLongRun } from './aLongRun';

type Ref = { namespace: string; name: string };

const TEMPLATES = ['backup', 'deploy', 'report', 'migrate', 'cleanup'];
export const RUNS_EACH = 30;
const CRON_WORKFLOWS_EACH = 3;
const ARGUMENTS = {
  parameters: [
    { name: 'env', value: 'staging' },
    { name: 'version', value: '1.0.0' },
  ],
};
const JOB_SPEC = { ...aJobRun('', 0, '').spec, arguments: ARGUMENTS };

/** A job whose only step runs this shell command. */
function aScript(source: string) {
  const script = { image: 'busybox:1.37', command: ['sh'], source };
  return { name: 'script', script };
}

function create(
  store: ObjectStore,
  kind: 'Workflow' | 'WorkflowTemplate' | 'CronWorkflow',
  object: { metadata: Ref; spec: object; status?: object },
) {
  return store.create(KINDS[kind], {
    ...object,
    apiVersion: ARGO_API_VERSION,
    kind,
  });
}

export function addCronWorkflow(
  store: ObjectStore,
  metadata: Ref,
  command = 'true',
): Promise<unknown> {
  return create(store, 'CronWorkflow', {
    metadata,
    spec: {
      // Twelve hours away, so that none runs during the benchmark.
      schedules: [`0 ${(new Date().getUTCHours() + 12) % 24} * * *`],
      timezone: 'Etc/UTC',
      workflowSpec: {
        entrypoint: 'script',
        arguments: ARGUMENTS,
        templates: [aScript(command)],
      },
    },
  });
}

/** A connected namespace with templates and CronWorkflows. */
export async function addTeam(
  store: ObjectStore,
  namespace: string,
): Promise<void> {
  await store.create(KINDS.Namespace, {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace, labels: { [LABELS.connected]: 'true' } },
    status: { phase: 'Active' },
  });
  for (const name of TEMPLATES)
    await create(store, 'WorkflowTemplate', {
      metadata: { namespace, name },
      spec: JOB_SPEC,
    });
  for (let index = 0; index < CRON_WORKFLOWS_EACH; index++)
    await addCronWorkflow(store, { namespace, name: `nightly-${index}` });
}

/** Runs that have just ended. One in twenty has failed. */
export async function addRuns(
  store: ObjectStore,
  namespace: string,
  random: () => number,
): Promise<void> {
  for (let index = 0; index < RUNS_EACH; index++) {
    const template = TEMPLATES[Math.floor(random() * TEMPLATES.length)] ?? '';
    const phase = random() < 0.05 ? 'Failed' : 'Succeeded';
    await addRun(
      store,
      { namespace, name: `${template}-${index}` },
      { template, phase },
    );
  }
}

export function addRun(
  store: ObjectStore,
  ref: Ref,
  { template, phase }: { template: string; phase: 'Failed' | 'Succeeded' },
): Promise<unknown> {
  const { status } = aJobRun(ref.name, LAST_STAGE, getNow());
  const labels = { 'workflows.argoproj.io/completed': 'true' };
  const metadata = { ...ref, labels };
  return create(store, 'Workflow', {
    metadata,
    spec: { workflowTemplateRef: { name: template } },
    status: { ...status, phase, storedWorkflowTemplateSpec: JOB_SPEC },
  });
}

/** `hold` waits at a gate. `wide` has this many skipped steps, and then fails. */
export async function addTemplates(
  store: ObjectStore,
  namespace: string,
  steps: number,
): Promise<void> {
  const templates = {
    hold: [
      { name: 'main', steps: [[{ name: 'approve', template: 'gate' }]] },
      { name: 'gate', suspend: {} },
    ],
    wide: [
      {
        name: 'main',
        steps: [
          {
            name: 'skip',
            template: 'script',
            when: 'false',
            withSequence: { count: String(steps) },
          },
          { name: 'fail', template: 'script' },
        ].map(step => [step]),
      },
      aScript('echo Failed; exit 1'),
    ],
  };
  for (const [name, own] of Object.entries(templates))
    await create(store, 'WorkflowTemplate', {
      metadata: { namespace, name },
      spec: { entrypoint: 'main', arguments: ARGUMENTS, templates: own },
    });
}

/** Submits a run of `hold`, as `argo submit` does. */
export function addGate(
  store: ObjectStore,
  metadata: Ref,
  version: string,
): Promise<unknown> {
  return create(store, 'Workflow', {
    metadata,
    spec: {
      workflowTemplateRef: { name: 'hold' },
      arguments: { parameters: [{ name: 'version', value: version }] },
    },
  });
}

/** A finished run in which each of these steps has had a pod. */
export function addLongRun(
  store: ObjectStore,
  ref: Ref,
  steps: number,
): Promise<unknown> {
  const labels = { 'workflows.argoproj.io/completed': 'true' };
  const metadata = { ...ref, labels };
  return create(store, 'Workflow', {
    metadata,
    ...aLongRun(ref.name, steps),
  });
}

/** The objects of an environment as manifests, for another namespace. */
export function listCopies(store: ObjectStore, from: string, to: string) {
  return Object.values(KINDS)
    .filter(({ kind }) => !/^(Pod|Event|Workflow)$/.test(kind))
    .flatMap(kind =>
      store
        .list(kind)
        .items.filter(
          ({ metadata }) => (metadata.namespace ?? metadata.name) === from,
        )
        .map(object => {
          const { metadata, ...rest } = JSON.parse(
            JSON.stringify(object).replaceAll(from, to),
          );
          const { name, namespace, labels, annotations, managedFields } =
            metadata;
          const kept = { name, namespace, labels, annotations, managedFields };
          return { kind, object: { ...rest, metadata: kept } };
        }),
    );
}

/** Copies an environment, as if an earlier version of its template had created it. */
export async function addOutdatedCopy(
  store: ObjectStore,
  from: string,
  to: string,
): Promise<void> {
  for (const { kind, object } of listCopies(store, from, to)) {
    const { annotations } = object.metadata;
    if (annotations?.[ANNOTATIONS.platformValues])
      annotations[ANNOTATIONS.templateVersion] = 'earlier';
    await store.create(kind, object);
  }
}
