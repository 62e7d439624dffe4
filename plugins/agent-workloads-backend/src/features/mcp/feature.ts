import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { registerActions } from './registerActions';

/** Offers environments and workloads in Backstage's actions registry, where MCP clients find them. */
export function mcpFeature(): Feature {
  return createFeature({
    deps: [
      'actionsRegistry',
      'auditor',
      'clusters',
      'launcher',
      'namespacePermissions',
      'workloads',
    ],
    init: registerActions,
  });
}
