import { findKnownConnection } from '../../kube/namespaces/getConnection';
import { VIEW_PERMISSIONS } from '../callers/CallerResolver';
import type { ViewContext } from './workloadViews';
import type { ViewServices } from './services';
import { CONTENT_PERMISSIONS } from '../masking/disclosure';

export const VALUE_PERMISSIONS = {
  ...VIEW_PERMISSIONS,
  ...CONTENT_PERMISSIONS,
};

export function buildViewContext(
  services: Pick<
    ViewServices,
    'clock' | 'clusters' | 'liveSearchValues' | 'liveWorkloads'
  >,
  caller: ViewContext['caller'],
): ViewContext {
  const { clock, liveWorkloads } = services;
  return {
    caller,
    now: clock.now(),
    getTitle: scope => liveWorkloads.getPipelineTitle(scope),
    findByWorkflow: (cluster, ref) =>
      liveWorkloads.findByWorkflow(cluster, ref),
    getConnection: ref => findKnownConnection(services.clusters, ref),
    getSearchValues: snapshot => services.liveSearchValues.get(snapshot),
  };
}
