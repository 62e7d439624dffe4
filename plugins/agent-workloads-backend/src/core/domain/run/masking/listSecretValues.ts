import { isSecretValue } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../../argo/types';
import { readNodes } from '../../argo/nodes/nodes';
import { listRunParameters, type RunParameter } from '../runParameters';
import { listValidParameters, toText } from '../../argo/nodes/valueSources';
import { listItemFields } from './loopItems';

/** Lists ask again and again, and a run can have thousands of nodes. Cached objects are immutable. */
const known = new WeakMap<Workflow, RunParameter[]>();

/** The values of a Workflow and its steps that are masked because of their names. It builds no graph, so lists can afford it. */
export function listSecretValues(workflow: Workflow): RunParameter[] {
  const cached = known.get(workflow);
  if (cached) return cached;
  const reading = readNodes(workflow.status);
  const nodes = Object.values('nodes' in reading ? reading.nodes : {});
  const secrets = [
    workflow.spec.arguments?.parameters,
    listRunParameters(workflow),
    workflow.status?.outputs?.parameters,
    ...nodes.flatMap(({ displayName, inputs, outputs }) => [
      inputs?.parameters,
      outputs?.parameters,
      listItemFields(displayName),
    ]),
  ]
    .flatMap(list => listValidParameters<RunParameter>(list))
    .map(({ name, value }) => ({ name, value: toText(value) ?? '' }))
    .filter(({ name, value }) => isSecretValue(name, value));
  known.set(workflow, secrets);
  return secrets;
}
