import { type ClusterConfig, connectCluster, systemClock } from './backend';

type Logger = Parameters<typeof connectCluster>[0]['logger'];

/** Logs nothing. The tests assert what matters. */
export const SILENT: Logger = {
  debug() {},
  info() {},
  warn() {},
  error() {},
  child: () => SILENT,
};

/** Connects like the portal. */
export function connect(
  cluster: Omit<ClusterConfig, 'name'>,
  namespace: string,
  lease = { namespace, name: 'engine-tests' },
  clock = systemClock,
): ReturnType<typeof connectCluster> {
  return connectCluster({
    cluster: { name: 'test', ...cluster },
    namespaces: [namespace],
    clusterTemplates: false,
    lease,
    clock,
    logger: SILENT,
  });
}
