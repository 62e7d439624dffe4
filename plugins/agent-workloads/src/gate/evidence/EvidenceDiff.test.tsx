import { screen, waitFor } from '@testing-library/react';
import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';
import { agentWorkloadsApiRef } from '../../api';
import type { Artifact } from '../../files/artifacts';
import { EvidenceDiff } from './EvidenceDiff';

const DIFF = 'diff --git a/a b/a\n--- a/a\n+++ b/a\n@@ -1 +1 @@\n-tea\n+café\n';
const diff: Artifact = {
  workload: { cluster: 'c', namespace: 'n', name: 'w' },
  attempt: 1,
  nodeId: 'n',
  step: 'propose',
  artifact: 'evidence',
  file: 'change.diff',
  view: 'diff',
  contentType: 'text/plain',
};

it.each([
  ['latin1', 'shown', /<0xE9>/],
  ['utf16le', 'failed', /^change.diff can’t be shown.*Save it as UTF-8/],
] as const)('counts a diff in %s as %s', async (encoding, state, text) => {
  const onState = jest.fn();
  const readArtifact = async () =>
    new Blob([Uint8Array.from(Buffer.from(DIFF, encoding))]);
  await renderInTestApp(
    <TestApiProvider apis={[[agentWorkloadsApiRef, { readArtifact }]]}>
      <EvidenceDiff diff={diff} onState={onState} />
    </TestApiProvider>,
  );
  expect(await screen.findByText(text)).toBeInTheDocument();
  await waitFor(() =>
    expect(onState).toHaveBeenLastCalledWith(expect.any(String), state),
  );
});
