import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aWorkflow } from '../../../testUtils';
import { describeDeletionLoss } from './describeDeletionLoss';

const aStep = (id: string, rest: Partial<NodeView>): NodeView => ({
  id,
  name: id,
  displayName: id,
  type: 'Pod',
  phase: 'Succeeded',
  children: [],
  ...rest,
});
const ENDED = aStep('a', { exitCode: '0' });
const RUNNING = aStep('b', { phase: 'Running' });
const NEVER_RAN = aStep('c', { phase: 'Failed' });
const LOG = {
  nodeId: 'a',
  step: 'a',
  artifact: 'main-logs',
  key: 'a/main.log',
};

const withRepository = (artifactRepository: object) =>
  aWorkflow('scraping', {
    status: { artifactRepositoryRef: { artifactRepository } },
  });
const STORING = withRepository({ archiveLogs: true, s3: { bucket: 'files' } });

it('counts the steps that ran if Backstage reads no bucket', () => {
  expect(
    describeDeletionLoss(STORING, [ENDED, RUNNING, NEVER_RAN], {
      bucket: undefined,
      artifacts: [],
    }),
  ).toEqual([
    "The logs of 2 steps won't be in History, because Backstage reads no bucket for this namespace. Download what you need first.",
  ]);
});

it.each([
  [{ archiveLogs: true, s3: { bucket: 'files' } }, 0],
  [{ archiveLogs: true, s3: { bucket: 'other' } }, 1],
  [{ s3: { bucket: 'files' } }, 1],
])('judges a first running step by the repository %j', (repository, count) => {
  expect(
    describeDeletionLoss(withRepository(repository), [RUNNING], {
      bucket: 'files',
      artifacts: [],
    }),
  ).toHaveLength(count);
});

it('says nothing if Argo stores the logs, unless it also deletes them', () => {
  const files = { bucket: 'files', artifacts: [LOG] };
  const workflow = aWorkflow('scraping');
  expect(describeDeletionLoss(workflow, [ENDED, RUNNING], files)).toEqual([]);
  workflow.spec.artifactGC = { strategy: 'OnWorkflowDeletion' };
  expect(describeDeletionLoss(workflow, [ENDED], files)).toEqual([
    expect.stringContaining('artifactGC'),
  ]);
});
