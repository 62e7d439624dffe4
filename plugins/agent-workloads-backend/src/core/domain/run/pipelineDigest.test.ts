import type { Workflow } from '../argo/types';
import { computeDigest } from '../digest';
import { hasSameSteps, computePipelineDigest } from './pipelineDigest';
import { RUN_KINDS } from './runKind';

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
  }) as unknown as Workflow;
const before = aRun({ creationTimestamp: null });
const after = aRun({});

it('does not change with an upgrade of Argo', () => {
  expect(computePipelineDigest(after, RUN_KINDS.environment)).toBe(
    computePipelineDigest(before, RUN_KINDS.environment),
  );
  expect(
    computePipelineDigest(aRun({}, 'agent:2'), RUN_KINDS.environment),
  ).not.toBe(computePipelineDigest(after, RUN_KINDS.environment));
});

it('knows the steps of a gate from before the upgrades of the portal and of Argo', () => {
  const { spec, status } = before;
  const gate = {
    pipelineDigest: computeDigest({
      spec,
      stored: status?.storedWorkflowTemplateSpec,
      templates: {},
    }),
  };
  expect(hasSameSteps(before, gate, RUN_KINDS.environment)).toBe(true);
  expect(hasSameSteps(after, gate, RUN_KINDS.environment)).toBe(true);
  expect(hasSameSteps(aRun({}, 'agent:2'), gate, RUN_KINDS.environment)).toBe(
    false,
  );
});
