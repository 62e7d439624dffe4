import type { AppFolder } from '../app/AppFolder';

/** Agents' templates and MCP clients use Backstage's actions. Lists aren't merged, so people add to theirs themselves. */
export function describeActionSources(app: AppFolder): string[] {
  const isListed = app.configFiles.some(file =>
    /^ +pluginSources:(?:.*|(?:.*\n *[-#])+.*)agent-workloads/m.test(
      app.read(file),
    ),
  );
  return isListed
    ? []
    : [
        'Add agent-workloads and scaffolder to the list backend.actions.pluginSources, so that MCP clients get the tools, and approved templates can run.',
      ];
}
