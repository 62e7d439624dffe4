import type { ObjectMeta } from '../../store';

/** The fields that the embedded cluster supports. */
export interface CronWorkflow {
  metadata: ObjectMeta;
  spec?: {
    schedules?: string[];
    timezone?: string;
    suspend?: boolean;
    concurrencyPolicy?: string;
    successfulJobsHistoryLimit?: number;
    failedJobsHistoryLimit?: number;
    workflowMetadata?: Pick<ObjectMeta, 'labels' | 'annotations'>;
    workflowSpec?: {
      workflowTemplateRef?: { name: string; clusterScope?: boolean };
    };
  };
  status?: { lastScheduledTime?: string };
}

export const CRON_LABEL = 'workflows.argoproj.io/cron-workflow';
