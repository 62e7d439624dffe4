/** Argo and Argo Events name what started a Workflow in these labels. The workload of an outside run has them too. */
export const TRIGGER_LABELS = {
  cronWorkflow: 'workflows.argoproj.io/cron-workflow',
  sensor: 'events.argoproj.io/sensor',
};

export type Trigger = Partial<Record<keyof typeof TRIGGER_LABELS, string>>;

export function readTrigger({
  labels = {},
}: {
  labels?: Record<string, string>;
}): Trigger {
  const cronWorkflow = labels[TRIGGER_LABELS.cronWorkflow];
  const sensor = labels[TRIGGER_LABELS.sensor];
  return { ...(cronWorkflow && { cronWorkflow }), ...(sensor && { sensor }) };
}
