import { useApi } from '@backstage/core-plugin-api';
import { agentWorkloadsApiRef } from '../api';
import type { Approvable } from './approvable';
import { useInvalidateWorkloads } from '../list/useWorkloads';
import { newIdempotencyKey } from '../shared/idempotencyKey';
import { asError } from '../shared/format/errors';

/** What became of the decision at one gate. */
export type Decided = { name: string; problem?: string };

/** Returns a function that decides at gates, one after the other, and tells the results so far. */
export function useDecideAll() {
  const api = useApi(agentWorkloadsApiRef);
  const invalidate = useInvalidateWorkloads();
  return async (
    gates: readonly Approvable[],
    input: { decision: 'approve' | 'reject'; comment: string },
    onResult: (results: readonly Decided[]) => void,
  ): Promise<void> => {
    const { decision, comment } = input;
    const results: Decided[] = [];
    for (const { label: name, workload, gate } of gates) {
      const { nodeId, evidenceDigest } = gate;
      const body = { decision, evidenceDigest, ...(comment && { comment }) };
      try {
        const idempotencyKey = newIdempotencyKey();
        await api.decide(workload, nodeId, body, { idempotencyKey });
        results.push({ name });
      } catch (cause) {
        results.push({ name, problem: asError(cause).message });
      }
      onResult([...results]);
    }
    invalidate();
  };
}
