/*
 * The chunk with the plugin's texts and query library. The most visited parts load through it, because the bundler
 * would otherwise copy the texts into each of their chunks.
 */
import type { JSX } from 'react';

export { LiveApprovalsIcon } from './approvals/LiveApprovalsIcon';
export { LiveApprovalsItem } from './approvals/LiveApprovalsItem';

export const loadRouter = (): Promise<() => JSX.Element> =>
  import('./AgentWorkloadsRouter').then(m => m.AgentWorkloadsRouter);

export const loadEntityRunsCard = (): Promise<() => JSX.Element> =>
  import('./entity/EntityRunsCard').then(m => m.EntityRunsCard);
