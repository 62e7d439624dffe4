import suspended from '../__fixtures__/gate-2-suspended.json';
import loops from '../__fixtures__/loops-dag.json';
import { buildEvidence } from '../gate/evidence';
import type { Workflow } from '../argo/types';
import { readWorkflow } from './readWorkflow';
import { RUN_KINDS } from './runKind';

/** A recorded run, with an annotation on each template if `key` is given. */
function read(recorded: object, key?: string) {
  const workflow: Workflow = JSON.parse(JSON.stringify(recorded));
  const { spec, status } = workflow;
  for (const template of [
    ...(spec.templates ?? []),
    ...(status?.storedWorkflowTemplateSpec?.templates ?? []),
    ...Object.values(status?.storedTemplates ?? {}),
  ])
    if (key) template.annotations = { [key]: `Do ${template.name}` };
  return readWorkflow(workflow, { kind: RUN_KINDS.environment, prefix: '' });
}
const TITLE = 'agent-workloads.io/title';

it('gives started and future steps their titles, and changes neither names nor evidence', () => {
  const plain = read(suspended);
  const titled = read(suspended, TITLE);
  expect(titled.graph).toEqual(
    plain.graph.map(view => ({
      ...view,
      title: expect.stringContaining(`Do ${view.templateName}`),
    })),
  );
  const gate = plain.gates[0]?.id ?? '';
  expect(buildEvidence(titled, gate, [])).toEqual(
    buildEvidence(plain, gate, []),
  );
  expect(read(suspended, 'other').pipelineDigest).not.toBe(
    plain.pipelineDigest,
  );
});

it('tells the items of a loop apart', () => {
  const { graph } = read(loops, TITLE);
  const items = graph.filter(({ displayName }) => displayName.includes('('));
  expect(items.length).toBeGreaterThan(1);
  expect(new Set(items.map(({ title }) => title)).size).toBe(items.length);
});
