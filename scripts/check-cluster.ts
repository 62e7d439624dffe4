/**
 * Checks whether a cluster is ready for the portal, with the portal's own client. Prints the answer as one line of
 * JSON.
 *   tsx check-cluster.ts '{"kubeconfig": …, "context": …, "namespaces": […]}'
 */
import { describeFetchError } from '../plugins/agent-workloads-backend/src/core/domain/text';
import { createApiServerFetch } from '../plugins/agent-workloads-backend/src/core/kube/createApiServerFetch';
import { KubeHttp } from '../plugins/agent-workloads-backend/src/core/kube/KubeHttp';
import { loadKubeConfig } from '../plugins/agent-workloads-backend/src/core/kube/loadKubeConfig';
import { checkCluster } from '../plugins/agent-workloads-backend/src/features/setup/checkCluster';

async function main() {
  const { kubeconfig, context, namespaces, kubectl } = JSON.parse(
    process.argv[2] ?? '{}',
  );
  const config = loadKubeConfig({
    name: context,
    access: { kind: 'kubeconfig', path: kubeconfig, context },
  });
  const server = config.getCurrentCluster()?.server;
  try {
    const result = await checkCluster({
      apiFetch: createApiServerFetch(new KubeHttp(() => config)),
      kubectl,
      namespaces,
      contextNamespace: config.getContextObject(context)?.namespace,
    });
    const problems = result.problems.filter(({ isOptional }) => !isOptional);
    const notes = [
      ...result.notes,
      ...result.problems.filter(({ isOptional }) => isOptional),
    ];
    process.stdout.write(
      `${JSON.stringify({ server, ...result, problems, notes })}\n`,
    );
  } catch (error) {
    throw new Error(
      `The API server of context ${context}, ${server}, does not answer: ${describeFetchError(
        error,
      )}`,
    );
  }
}

main().catch((error: Error) => {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
});
