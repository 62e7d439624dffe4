import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Reports a change environment from before the sandbox. The key `branch_prefix` came with it. */
export function checkChangePipeline(
  data: Record<string, string> = {},
): SetupLine[] {
  if (data.change_image === undefined || data.branch_prefix !== undefined)
    return [];
  return [
    {
      what: "Commands can't reach the environment's keys",
      healthy: false,
      reason:
        'Its pipeline is from an earlier version, in which a command can get the keys of S3 and of the model. Build the images of this version, select "Change this environment" on its page, and submit the form. Then rotate those keys',
    },
  ];
}
