import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listContainers } from './logSteps';

it('lists a failed init container first, so that its log opens', () => {
  const step: NodeView = {
    id: 'load',
    name: 'run.load',
    displayName: 'load',
    type: 'Pod',
    phase: 'Error',
    children: [],
    failedContainer: 'migrate',
    pod: {
      name: 'run-load',
      containers: [{ name: 'main' }, { name: 'migrate' }],
    },
  };
  expect(listContainers(step, [step])).toEqual(['migrate', 'main']);
});
