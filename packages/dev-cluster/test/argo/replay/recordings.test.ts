import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Workflow, WorkflowTemplate } from '../../../src/argo/model';
import { normalise } from './normalise';
import { onePass, replay } from './replay';

const FIXTURES = join(__dirname, '../../fixtures/argo');
/** The backend reads some of the same recordings. */
const SHARED = join(
  __dirname,
  '../../../../../plugins/agent-workloads-backend/src/core/domain/__fixtures__',
);

/** Recordings that are not replayed as a whole, and why. */
const NOT_REPLAYED: Record<string, string> = {
  'gate-3-resumed': 'is between two passes; it has a test of its own',
  'large-compressed-suspended': 'its nodes are compressed',
};

const templates = ['cases.yaml', 'gate-template.yaml'].map(
  file =>
    parse(readFileSync(join(FIXTURES, file), 'utf8'), {
      merge: true,
    }) as WorkflowTemplate,
);

const recordings = new Map(
  [FIXTURES, SHARED].flatMap(folder =>
    readdirSync(folder)
      .filter(file => file.endsWith('.json'))
      .map(file => [file.replace('.json', ''), join(folder, file)] as const),
  ),
);

function read(name: string): Workflow {
  const text = readFileSync(recordings.get(name) ?? name, 'utf8');
  return JSON.parse(text) as Workflow;
}

describe('a run recorded from a real Argo controller', () => {
  const replayed = [...recordings.keys()].filter(
    name => !(name in NOT_REPLAYED),
  );

  it.each(replayed)('%s gets the same node tree', name => {
    const recording = read(name);
    const { workflow } = replay(recording, templates);
    expect(normalise(workflow)).toEqual(normalise(recording));
  });

  it.each(
    replayed.filter(name => read(name).status?.storedWorkflowTemplateSpec),
  )('%s keeps the same text of its pipeline', name => {
    const recording = read(name);
    const { workflow } = replay(recording, templates);
    const textOf = ({ status = {} }: Workflow) => [
      status.storedWorkflowTemplateSpec,
      status.storedTemplates,
    ];
    expect(textOf(workflow)).toEqual(textOf(recording));
  });

  it.each(replayed)('%s gets the same pod names', name => {
    const recording = read(name);
    const { podNames } = replay(recording, templates);
    for (const [id, node] of Object.entries(recording.status?.nodes ?? {})) {
      const logs = node.outputs?.artifacts?.find(
        artifact => artifact.name === 'main-logs',
      );
      if (node.type !== 'Pod' || !logs?.s3?.key) continue;
      expect(logs.s3.key.split('/').at(-2)).toBe(podNames.get(id));
    }
  });

  it('goes on from a gate resumed by the real CLI as the real controller did', () => {
    const { workflow } = onePass(read('gate-3-resumed'), templates);
    expect(normalise(workflow)).toEqual(normalise(read('gate-3-next-pass')));
  });

  it('names a reason for every recording that is not replayed', () => {
    expect([...recordings.keys()]).toEqual(
      expect.arrayContaining(Object.keys(NOT_REPLAYED)),
    );
  });
});
