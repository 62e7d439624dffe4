import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { stringifyEntityRef } from '@backstage/catalog-model';
import type { CatalogService } from '@backstage/plugin-catalog-node';
import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../core/domain/text';
import { skippedCheck } from '../provisioning';

const MAX_NAMED = 10;

/** Names the caller's software templates with an approval step whose tasks Backstage never stops polling. */
export async function checkRecoveryFlags(
  catalog: Pick<CatalogService, 'queryEntities'>,
  credentials: BackstageCredentials,
): Promise<SetupLine[]> {
  try {
    const { items, totalItems } = await catalog.queryEntities(
      {
        filter: {
          kind: 'Template',
          'spec.steps.action': 'agent-workload:approval',
          'spec.EXPERIMENTAL_recovery.EXPERIMENTAL_strategy': 'startOver',
        },
        fields: ['kind', 'metadata.namespace', 'metadata.name'],
        limit: MAX_NAMED,
      },
      { credentials },
    );
    if (items.length === 0) return [];
    const named = items.map(stringifyEntityRef).join(', ');
    const more =
      totalItems > items.length ? ` and ${totalItems - items.length} more` : '';
    return [
      {
        what: 'Software templates with EXPERIMENTAL_recovery keep polling the database',
        healthy: true,
        warning: true,
        reason: `Each run of their tasks, including each Retry, leaves one query a second until Backstage restarts, even after the task has completed. The approval step doesn’t need this setting, because the gate offers Retry. Remove it from ${named}${more}`,
      },
    ];
  } catch (error) {
    return [skippedCheck(getErrorMessage(error), 'Software templates')];
  }
}
