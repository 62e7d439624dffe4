import type { AgentWorkloadSchedule } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import { truncate } from '../../core/domain/text';
import { buildNotificationScope, findScheduleOwner } from '../notifications';
import type { ScheduleDependencies } from './launchScheduled';
import {
  getScheduledTemplateName,
  summarizeWorkloadTemplate,
  toLiveSchedule,
} from './LiveSchedule';

const MAX_TITLE_LENGTH = 120;

/** Tells the requester, or else the owner. There is no run whose failure would tell them. */
export async function notifyCannotLaunch(
  { store, sealer, notifications, logger }: ScheduleDependencies,
  schedule: AgentWorkloadSchedule,
  problem: string,
): Promise<void> {
  const { resource } = toLiveSchedule(sealer, store, schedule);
  const pipeline = getScheduledTemplateName(schedule);
  const entityRef =
    resource.requester ?? findScheduleOwner(store, { ...resource, pipeline });
  if (!entityRef) return;
  const { namespace, name, uid } = schedule.metadata;
  const path = [store.name, namespace, name].map(encodeURIComponent).join('/');
  const title = summarizeWorkloadTemplate(schedule).objective || name;
  try {
    await notifications.send({
      to: entityRef,
      scope: buildNotificationScope('schedule', uid),
      topic: 'run-result',
      severity: 'high',
      link: `/agent-workloads/schedules/${path}`,
      title: truncate(
        `A schedule can’t launch: ${title.replace(/\s+/g, ' ')}`,
        MAX_TITLE_LENGTH,
      ),
      description: problem,
    });
  } catch (error) {
    logger.warn(`Failed to notify about a schedule: ${stringifyError(error)}`);
  }
}
