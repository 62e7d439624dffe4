export const suspensionMessages = {
  by: 'Suspended by {{user}}.',
  effect: {
    suspend:
      'Argo starts no scheduled runs until somebody resumes it. Nobody is notified of the times that it skips. Active runs and a backfill continue, unless you stop them.',
    resume: 'Argo starts runs again from the next scheduled time.',
  },
  startsMissed:
    'If a scheduled time has passed within the last {{duration}}, Argo may start that run at once.',
  git: {
    title: 'Git may undo this',
    suspend:
      'This CronWorkflow is managed by {{tool}}, whose next sync may resume it. To keep it suspended, also set spec.suspend in its source.',
    resume:
      'This CronWorkflow is managed by {{tool}}. If its source has spec.suspend, the next sync may suspend it again.',
  },
  refused: {
    suspend: 'You can’t suspend this CronWorkflow here. {{reason}}.',
    resume: 'You can’t resume this CronWorkflow here. {{reason}}.',
  },
} as const;
