import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import {
  matchesNames,
  outlineStart,
} from '../../core/domain/rules/approval/previewApprovalRules';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import {
  createTemplateLookup,
  listConnectedTemplates,
} from '../../core/kube/templates';

/** Names the templates whose runs hold a lock while they wait at a start gate. */
export async function checkStartLocks(context: {
  store: ClusterStore;
  connection: Connection;
}): Promise<SetupLine[]> {
  const { store, connection } = context;
  const rules = connection.approvalRules.filter(rule => rule.beforeStart);
  const lookup = createTemplateLookup(store, connection.namespace);
  return listConnectedTemplates(store, connection)
    .filter(template => {
      if (!template.spec?.synchronization) return false;
      const outline = outlineStart(connection, template, lookup);
      return outline && rules.some(({ match }) => matchesNames(match, outline));
    })
    .map(({ metadata }) => ({
      what: `The start gate of ${metadata.name} blocks other runs`,
      healthy: true,
      note: true,
      reason:
        'The template has a lock for the whole Workflow, which a run holds while it waits for approval. So that gate expires after an hour, which rejects the run. To avoid both, move synchronization to the entrypoint template',
    }));
}
