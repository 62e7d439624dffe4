import type { Workflow } from '../../argo/types';
import { previewStartSteps } from './showStartGate';

it('lists the later gates between the steps, also inside a group', () => {
  const toSteps = (...calls: Array<[name: string, template: string]>) =>
    calls.map(([name, template]) => [{ name, template }]);
  const workflow: Workflow = {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: {
      namespace: 'demo',
      name: 'run',
      uid: 'run',
      resourceVersion: '1',
      creationTimestamp: '2027-01-06T02:00:00Z',
    },
    spec: {
      entrypoint: 'main',
      templates: [
        {
          name: 'main',
          steps: toSteps(
            ['plan', 'pod'],
            ['review', 'gate'],
            ['apply', 'stage'],
          ),
        },
        {
          name: 'stage',
          steps: toSteps(
            ['canary', 'pod'],
            ['confirm', 'gate'],
            ['rest', 'pod'],
          ),
        },
        { name: 'gate', suspend: {} },
        { name: 'pod', container: {} },
      ],
    },
  };
  const next = {
    afterApprove: [],
    afterReject: [],
    handlers: [],
    rejectStopsRun: true,
  };
  const { afterApprove } = previewStartSteps(
    workflow,
    {},
    { next, mayShow: () => true },
  );
  expect(afterApprove).toEqual([
    { name: 'plan' },
    { name: 'review', isSuspend: true },
    {
      name: 'apply',
      steps: ['canary', 'confirm', 'rest'].map(name => ({
        name,
        arguments: [],
      })),
    },
  ]);
});
