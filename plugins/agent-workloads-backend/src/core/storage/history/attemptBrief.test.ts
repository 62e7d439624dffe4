import { InMemoryClusterStore } from '../../../testUtils';
import { anArchive } from '../../../testUtils/openTestDatabase';
import { getArchivedKind } from '../../domain/run/runKind';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import { toKnownAttempt } from './readAttemptHistory';
import type { AttemptRecord } from './records';

it('reads what later attempts inherit without the steps of a large one', async () => {
  const history = anArchive();
  const small = anArchivedAttempt(new InMemoryClusterStore());
  const large: AttemptRecord = {
    ...small,
    attempt: 2,
    lineage: { authors: ['user:default/grace'] },
    nodes: Array.from({ length: 1000 }, () => small.nodes).flat(),
    trace: {
      nodes: {},
      steps: [],
      unreadArtifacts: [],
      isConnected: true,
      parameters: { items: [{ name: 'env', value: 'production' }], digest: '' },
    },
  };
  await history.upsert(small);
  await history.upsert(large);
  const briefs = await history.listAttemptBriefs(small);
  expect(briefs.map(toKnownAttempt)).toEqual(
    [large, small].map(toKnownAttempt),
  );
  expect(briefs.map(getArchivedKind)).toEqual(
    [large, small].map(getArchivedKind),
  );
  expect(briefs[0]).not.toHaveProperty('nodes');
});
