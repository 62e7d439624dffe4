import { createTranslationRef } from '@backstage/core-plugin-api/alpha';
import { approvalMessages } from './approvals/texts';
import { batchMessages } from './batches/texts';
import { entityMessages } from './entity/texts';
import { fieldMessages } from './fields/texts';
import { gateMessages } from './gate/texts';
import { insightMessages } from './insights/texts';
import { launchMessages } from './launch/texts';
import { listMessages } from './list/texts';
import { pipelineMessages } from './pipelines/texts';
import { updateMessages } from './pipelines/updates/texts';
import { policyMessages } from './policies/texts';
import { controlMessages } from './run/controlTexts';
import { workloadMessages } from './run/texts';
import { backfillMessages } from './schedules/backfill/texts';
import { suspensionMessages } from './schedules/suspension/texts';
import { scheduleMessages } from './schedules/texts';
import { searchMessages } from './search/texts';
import { setupMessages } from './setup/texts';
import { commonMessages } from './shared/texts';
import { stopMessages } from './stop/texts';

export const messages = {
  common: commonMessages,
  control: controlMessages,
  list: listMessages,
  launch: launchMessages,
  batch: batchMessages,
  schedule: scheduleMessages,
  suspension: suspensionMessages,
  backfill: backfillMessages,
  workload: workloadMessages,
  gate: gateMessages,
  approvals: approvalMessages,
  insights: insightMessages,
  pipelines: pipelineMessages,
  updates: updateMessages,
  policy: policyMessages,
  fields: fieldMessages,
  entity: entityMessages,
  search: searchMessages,
  setup: setupMessages,
  stop: stopMessages,
};

const texts = createTranslationRef({ id: 'agent-workloads', messages });

/**
 * The alias keeps the messages out of the API report, so that rewording one
 * doesn't change the report.
 */
type AllTexts = typeof texts;

/**
 * The plugin's translation ref. Use it to translate or override messages.
 *
 * @alpha
 */
export const agentWorkloadsTranslationRef: AllTexts = texts;
