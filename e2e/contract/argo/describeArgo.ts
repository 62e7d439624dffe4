import { afterAll, beforeAll, describe } from 'vitest';
import { ArgoCluster } from './ArgoCluster';
import { describeEndings } from './describeEndings';
import { describeGates } from './describeGates';
import { describeLargeWorkflows } from './describeLargeWorkflows';
import { describeLogs } from './describeLogs';
import { describeRuns } from './describeRuns';
import { describeSuspensions } from './describeSuspensions';
import { describeTemplates } from './describeTemplates';

const SUITES = {
  'a gate': describeGates,
  'a run': describeRuns,
  'templates and parameters': describeTemplates,
  'a suspended Workflow': describeSuspensions,
  'the end of a run': describeEndings,
  'the log of a step': describeLogs,
  'a large Workflow': describeLargeWorkflows,
};

/**
 * The behaviour of Argo that the product relies on. Every implementation must pass. The suite creates its own
 * namespace. It needs an administrator's kubeconfig and the image `agent-workloads/busybox:1` on the node.
 */
export function describeArgo(
  name: string,
  kubeconfig: () => Promise<string>,
): void {
  // Concurrent, because the tests mostly wait for a controller.
  describe.concurrent(`Argo of ${name}`, () => {
    let cluster: ArgoCluster | undefined;
    const current = () => {
      if (!cluster) throw new Error('the cluster did not start');
      return cluster;
    };
    beforeAll(async () => {
      cluster = await ArgoCluster.open(await kubeconfig());
    });
    afterAll(async () => cluster?.close());
    for (const [title, suite] of Object.entries(SUITES)) {
      describe(title, () => suite(current));
    }
  });
}
