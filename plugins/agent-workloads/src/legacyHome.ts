import { createCardExtension } from '@backstage/plugin-home-react';
import { APPROVALS_WIDGET } from './home/widget';
import { agentWorkloadsPlugin } from './plugin';

/**
 * A home page card that lists the user's pending approvals. For the old
 * frontend system.
 *
 * @public
 */
export const HomeAgentApprovalsCard = agentWorkloadsPlugin.provide(
  createCardExtension(APPROVALS_WIDGET),
);
