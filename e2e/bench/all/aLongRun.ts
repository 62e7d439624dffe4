import type { ArgoNode, ArgoWorkflowSpec } from '../backend';

const container = { image: 'agent' };

/** The spec and nodes of a finished run with this many tasks. As in a generated Workflow, each has its own template. */
export function aLongRun(
  run: string,
  count: number,
): { spec: ArgoWorkflowSpec; status: object } {
  const start = Date.now() - count * 2_000;
  const toTime = (seconds: number) =>
    new Date(start + seconds * 1000).toISOString().replace(/\.\d+/, '');
  const names = Array.from({ length: count }, (_, index) => `t${index}`);
  const pods = names.map((name, index): ArgoNode => ({
    id: `${run}-${index}`,
    name: `${run}.${name}`,
    displayName: name,
    templateName: name,
    type: 'Pod',
    phase: 'Succeeded',
    boundaryID: run,
    startedAt: toTime(index),
    finishedAt: toTime(index + 20),
    inputs: { parameters: [{ name: 'index', value: `${index}` }] },
    outputs: {
      exitCode: '0',
      parameters: [{ name: 'rows', value: `${index * 7}` }],
      artifacts: ['main-logs', 'manifest', 'part'].map(artifact => ({
        name: artifact,
        s3: { key: `${index}/${artifact}` },
      })),
    },
  }));
  const whole = {
    phase: 'Succeeded',
    startedAt: toTime(0),
    finishedAt: toTime(count * 2),
  } as const;
  const root: ArgoNode = {
    ...whole,
    id: run,
    name: run,
    displayName: run,
    templateName: 'main',
    type: 'DAG',
    children: pods.map(({ id }) => id),
  };
  const tasks = names.map(name => ({ name, template: name }));
  return {
    spec: {
      entrypoint: 'main',
      templates: [
        { name: 'main', dag: { tasks } },
        ...names.map(name => ({ name, container })),
      ],
    },
    status: {
      ...whole,
      nodes: Object.fromEntries([root, ...pods].map(node => [node.id, node])),
    },
  };
}
