import { registerActions } from './registerActions';
import type { CoreServices } from '../../core';

/** Offers environments and workloads in Backstage's actions registry, where MCP clients find them. */
export function initMcp(services: CoreServices): void {
  registerActions(services);
}
