import { unparse } from 'papaparse';
import type { BatchTarget } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Owners } from './targetStates';

/** Excel needs the byte order mark to read UTF-8. */
export function toCsv(targets: readonly BatchTarget[], owners: Owners): string {
  const rows = targets.map(({ entityRef, pullRequest, ...target }) => ({
    component: entityRef,
    owner: owners[entityRef],
    run: target.state,
    message: target.message,
    failed_check: target.failedCheck,
    pull_request: pullRequest?.url ?? target.url,
    pull_request_state: pullRequest?.state,
    ended_at: pullRequest?.endedAt,
    checked_at: pullRequest?.checkedAt,
    problem: pullRequest?.problem,
    continued_in_batch: target.continuedIn,
    ci: pullRequest?.ci,
    ci_checked_at: pullRequest?.ciCheckedAt,
    behind_base: pullRequest?.isBehind?.toString(),
    outdated: pullRequest?.isOutdated?.toString(),
  }));
  const escaped = rows.map(row =>
    Object.fromEntries(
      Object.entries(row).map(([name, text = '']) => [
        name,
        escapeFormulas(text),
      ]),
    ),
  );
  return `\ufeff${unparse(escaped)}\r\n`;
}

/** A spreadsheet that expects semicolons ignores the quotes, so a cell can also start inside a text. */
function escapeFormulas(text: string): string {
  return text.replace(/(^|[;\t\r\n])(?=[ "]*[-=+@])/g, "$1'");
}
