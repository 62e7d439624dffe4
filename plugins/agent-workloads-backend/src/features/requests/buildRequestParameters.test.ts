import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import { buildRequestParameters } from './buildRequestParameters';

it("replaces a template's warnings by a general one if a pipeline with a request step has no room for them", () => {
  const pipeline = {
    metadata: {
      name: 'approvals',
      annotations: { [ANNOTATIONS.userParameters]: 'request_01' },
    },
    spec: { arguments: { parameters: [{ name: 'request_01' }] } },
  } as unknown as WorkflowTemplate;
  const proposal = { actions: [] };
  const origin = { stepWarnings: Array(10).fill('x'.repeat(1000)) };
  const request = { title: 'Go on?', actions: [], origin };
  expect(
    buildRequestParameters(pipeline, { request, proposal, digest: '' }),
  ).toEqual({
    request_01: JSON.stringify({ readsWholeOutput: true, proposal }),
  });
});
