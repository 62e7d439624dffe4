import { NAMESPACE } from './aTeamWorkflow';

const STEPS = ['dump', 'upload', 'verify'];
/** A run is pending at stage 0. Then each step has a stage, and at this one the run has ended. */
export const LAST_STAGE = STEPS.length + 1;

const TEMPLATES = [
  {
    name: 'main',
    dag: {
      tasks: STEPS.map((name, index) => ({
        name,
        template: name,
        depends: STEPS[index - 1],
      })),
    },
  },
  ...STEPS.map(name => ({
    name,
    script: {
      image: 'registry.example.com/platform/backup-tools:2026.11',
      command: ['sh'],
      source: `backup ${name} --database "$DATABASE"\n`.repeat(8),
    },
  })),
];

export const getNow = (): string =>
  new Date().toISOString().replace(/\.\d+/, '');

/** A CronWorkflow's run with three pods and no gate. */
export function aJobRun(name: string, stage: number, startedAt: string) {
  const toPhase = (isOver: boolean) =>
    isOver
      ? { phase: 'Succeeded', startedAt, finishedAt: getNow() }
      : { phase: 'Running', startedAt };
  const run = toPhase(stage === LAST_STAGE);
  const steps = STEPS.slice(0, stage).map((step, index, all) => ({
    ...toPhase(index + 1 < stage),
    id: `${name}-${index}`,
    name: `${name}.${step}`,
    displayName: step,
    type: 'Pod',
    templateName: step,
    templateScope: 'local/',
    boundaryID: name,
    children: index + 1 < all.length ? [`${name}-${index + 1}`] : [],
    ...(index + 1 < stage && {
      outputs: {
        exitCode: '0',
        artifacts: [
          { name: 'main-logs', s3: { key: `${name}/${index}/main.log` } },
        ],
      },
    }),
  }));
  const root = {
    ...run,
    id: name,
    name,
    displayName: name,
    type: 'DAG',
    templateName: 'main',
    templateScope: 'local/',
    children: [`${name}-0`],
  };
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: {
      name,
      namespace: NAMESPACE,
      labels: {
        'workflows.argoproj.io/cron-workflow': 'backup',
        'workflows.argoproj.io/completed': `${stage === LAST_STAGE}`,
      },
    },
    spec: { entrypoint: 'main', templates: TEMPLATES },
    status:
      stage === 0
        ? {}
        : {
            ...run,
            progress: `${stage - 1}/${steps.length}`,
            nodes: Object.fromEntries(
              [root, ...steps].map(node => [node.id, node]),
            ),
          },
  };
}
