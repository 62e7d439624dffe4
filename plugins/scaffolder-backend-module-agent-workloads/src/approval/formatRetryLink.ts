import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';

/** A Markdown link to the plugin's Retry page. Backstage has its own button only with `EXPERIMENTAL_recovery`. */
export function formatRetryLink({
  task,
}: Pick<ActionContext<{}>, 'task'>): string {
  const id = encodeURIComponent(task.id);
  return `[${PHRASES.retryLink}](/agent-workloads/retry/${id})`;
}
