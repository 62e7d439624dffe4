import { withAuditEvent } from '../../../core/runtime/audited';
import type { ProvisioningServices } from '../services';
import { removeEnvironment } from './operations';

export function registerDeleteEnvironment(
  services: ProvisioningServices,
): void {
  const { actionsRegistry, auditor, callers } = services;
  actionsRegistry.register({
    name: 'delete-environment',
    title: 'Delete a pipeline environment',
    description:
      'Removes an environment with everything in its namespace, after its workloads are stopped and archived. That includes all files of an S3 server or database installed in it. Call it again until the state is Removed. Call it with dryRun first, and show the returned dataLoss to the user.',
    attributes: { readOnly: false, destructive: true, idempotent: true },
    schema: {
      input: z =>
        z.object({
          cluster: z
            .string()
            .describe(
              'The name of the cluster, as list-environments returns it',
            ),
          namespace: z.string().describe("The environment's namespace"),
          dryRun: z
            .boolean()
            .default(false)
            .describe('If true, only lists what would be deleted'),
        }),
      output: z =>
        z.object({
          state: z
            .enum(['Planned', 'Removing', 'Removed'])
            .describe(
              'The state of the deletion: Planned after a dry run, Removing while objects are being deleted, and Removed once the environment is gone',
            ),
          message: z
            .string()
            .optional()
            .describe('The progress of the removal'),
          remaining: z
            .array(z.string())
            .describe(
              "The kinds and names of the environment's objects that are still to be deleted. Long lists are cut, so use state to tell whether the deletion is done",
            ),
          dataLoss: z
            .array(z.string())
            .optional()
            .describe(
              'Sentences that say which stored data is deleted and which is kept. Use dryRun to get them first',
            ),
        }),
    },
    async action({ input, credentials }) {
      const { cluster, namespace, dryRun } = input;
      const event = {
        eventId: 'environment-delete',
        severityLevel: dryRun ? 'low' : 'high',
        meta: { cluster, namespace, dryRun, by: 'action' },
      } as const;
      const remove = async () => {
        const { userEntityRef: by } = await callers.assertPerson(
          credentials,
          'Only users, or services acting for a user, can remove environments',
        );
        return removeEnvironment(
          { ...services, credentials },
          { cluster, namespace },
          { dryRun, by },
        );
      };
      const { state, message, remaining, dataLoss } = await withAuditEvent(
        auditor,
        event,
        remove,
        removal => ({ state: removal.state }),
      );
      return {
        output: {
          state,
          ...(message && { message }),
          ...(dataLoss && { dataLoss }),
          remaining: remaining.map(({ kind, name }) => `${kind} ${name}`),
        },
      };
    },
  });
}
