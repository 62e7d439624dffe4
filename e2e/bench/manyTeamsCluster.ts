/** The API server of `namespaces.ts`. A message with a namespace and a name adds a run that has just failed. */
import { join } from 'node:path';
import {
  ANNOTATIONS,
  ARGO_API_VERSION,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  KINDS,
  openObjectStore,
  type ObjectStore,
} from '@agent-workloads/dev-cluster/src/store';
import { aJobRun, getNow, LAST_STAGE } from './aJobRun';
import { RUNS_EACH, TEMPLATES, toNamespace } from './manyTeams';
import { serveStore } from './serveStore';

const HOUR_MS = 60 * 60_000;
const SPEC = {
  ...aJobRun('', 0, '').spec,
  arguments: {
    parameters: [
      {
        name: 'env',
        value: 'staging',
        enum: ['staging', 'production'],
        description: 'Where to run.',
      },
      { name: 'version', value: '1.0.0', description: 'The version to use.' },
    ],
  },
};

function aFinishedRun(
  ref: { namespace: string; name: string },
  phase: 'Succeeded' | 'Failed',
  at: string,
) {
  const run = aJobRun(ref.name, LAST_STAGE, at);
  return {
    ...run,
    metadata: { ...run.metadata, ...ref },
    spec: { workflowTemplateRef: { name: 'backup' } },
    status: {
      ...run.status,
      phase,
      finishedAt: at,
      storedWorkflowTemplateSpec: SPEC,
    },
  };
}

async function addTeam(store: ObjectStore, index: number): Promise<void> {
  const namespace = toNamespace(index);
  await store.create(KINDS.Namespace, {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: {
      name: namespace,
      labels: { [LABELS.connected]: 'true' },
      annotations: { [ANNOTATIONS.owner]: `group:default/team-${index}` },
    },
    status: { phase: 'Active' },
  });
  for (const name of TEMPLATES)
    await store.create(KINDS.WorkflowTemplate, {
      apiVersion: ARGO_API_VERSION,
      kind: 'WorkflowTemplate',
      metadata: {
        namespace,
        name,
        annotations: {
          'workflows.argoproj.io/description': `Runs the ${name} job of this team.`,
        },
      },
      spec: SPEC,
    });
  for (let hours = 1; hours <= RUNS_EACH; hours++) {
    const at = new Date(Date.now() - hours * HOUR_MS).toISOString();
    await store.create(
      KINDS.Workflow,
      aFinishedRun(
        { namespace, name: `backup-${hours}` },
        'Succeeded',
        at.replace(/\.\d+/, ''),
      ),
    );
  }
}

async function main(folder: string, count: number): Promise<void> {
  const store = await openObjectStore({ dir: join(folder, 'state') });
  for (let index = 0; index < count; index++) await addTeam(store, index);
  await serveStore(store, folder);
  process.on('message', (ref: { namespace: string; name: string }) =>
    store.create(KINDS.Workflow, aFinishedRun(ref, 'Failed', getNow())),
  );
  process.on('disconnect', () => process.exit());
  process.send?.('ready');
}

const [, , folderArgument = '', countArgument] = process.argv;
void main(folderArgument, Number(countArgument));
