import { aGate, aWorkload } from '../../../testUtils';
import { buildDossier } from '../gate/dossier';
import { AGENT_FILES } from './agentFiles';
import { buildApprovedFiles } from '../gate/buildApprovedFiles';
import { buildRequestFile } from '../workload/buildRunFiles';

const pipeline = {
  arguments: { parameters: [{ name: 'limit', value: '500' }] },
  volumes: [{ configMap: { name: '{{workflow.name}}-request' } }],
};

it('writes the request and the approval as their schemas promise', () => {
  const files = [
    ...buildRequestFile({
      workflowName: 'refunds-1',
      workload: aWorkload(),
      pipeline,
      mounted: new Set(['request']),
      attempt: 2,
      series: 'workload-1',
      feedback: 'Only small refunds',
    }),
    ...buildApprovedFiles({
      workflowName: 'refunds-1',
      mounted: new Set(['approved']),
      gates: 1,
      dossier: buildDossier(aGate(), {
        actions: [{ id: 'T-1', title: 'Refund 20 EUR' }],
      }),
    }),
  ];
  expect(files.map(({ name }) => name)).toEqual([
    'request.json',
    'approved.json',
  ]);
  for (const { name, text } of files) {
    const schema = AGENT_FILES[name as keyof typeof AGENT_FILES];
    expect(schema.safeParse(JSON.parse(text)).error).toBeUndefined();
  }
});
