import type { Workflow } from '../run/argo';
import { digestOf } from '../digest';
import { hasSameSteps, pipelineDigest } from './pipelineDigest';

/** A run as Argo 4.0 writes it, or as Argo 4.1 does. */
const aRun = (metadata: object, image = 'agent:1'): Workflow =>
  ({
    spec: {
      volumeClaimTemplates: [{ metadata: { name: 'work', ...metadata } }],
    },
    status: {
      storedWorkflowTemplateSpec: {
        templates: [
          {
            name: 'act',
            container: { image },
            volumes: [
              {
                ephemeral: {
                  volumeClaimTemplate: {
                    spec: {},
                    ...(Object.keys(metadata).length ? { metadata } : {}),
                  },
                },
              },
            ],
          },
        ],
      },
    },
  } as unknown as Workflow);
const before = aRun({ creationTimestamp: null });
const after = aRun({});

it('does not change with an upgrade of Argo', () => {
  expect(pipelineDigest(after)).toBe(pipelineDigest(before));
  expect(pipelineDigest(aRun({}, 'agent:2'))).not.toBe(pipelineDigest(after));
});

it('knows the steps of a gate from before the upgrades of the portal and of Argo', () => {
  const { spec, status } = before;
  const gate = {
    pipelineDigest: digestOf({
      spec,
      stored: status?.storedWorkflowTemplateSpec,
      templates: {},
    }),
  };
  expect(hasSameSteps(before, gate)).toBe(true);
  expect(hasSameSteps(after, gate)).toBe(true);
  expect(hasSameSteps(aRun({}, 'agent:2'), gate)).toBe(false);
});
