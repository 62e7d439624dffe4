import { aWorkflow, NODE_IDS } from '../../../testUtils';
import type { ArgoNode } from '../argo/types';
import { readWorkflow } from '../run/readWorkflow';
import { type Run } from '../run/Run';
import { canModelReadInternet } from './evidence';
import { RUN_KINDS } from '../run/runKind';

/** A run in which `scraper` reaches the internet, and `dom` reaches a model. */
function runWithModelStep(phase: ArgoNode['phase']): Run {
  const run = readWorkflow(aWorkflow('waiting'), {
    kind: RUN_KINDS.environment,
    prefix: 'runs/',
  });
  const dom = run.nodes[NODE_IDS.dom];
  if (!dom) throw new Error('The run has no step dom');
  return {
    ...run,
    nodes: { ...run.nodes, [dom.id]: { ...dom, phase } },
    networkAccess: {
      internet: new Set(['scraper']),
      model: new Set(['dom']),
      podLabels: [],
    },
  };
}

it.each([
  ['Succeeded', true],
  ['Failed', true],
  ['Skipped', false],
  ['Omitted', false],
] as const)(
  'with a model step that is %s, modelReadsInternet is %s',
  (phase, expected) => {
    expect(canModelReadInternet(runWithModelStep(phase), NODE_IDS.gate)).toBe(
      expected,
    );
  },
);
