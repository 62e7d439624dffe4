import { ConflictError, NotAllowedError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import {
  ApiError,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** What the form field `AgentWorkloadChanges` answers if nothing exists. */
export const NEW = 'new';

/** What the user knew. Programs may send no basis. Then whatever exists must have the same owner. */
export interface Basis {
  basis?: string;
  owner?: string;
}

/**
 * Refuses to replace what the user did not see. Checks once: a task that runs again finds its own changes. Returns the
 * tools that own what exists.
 */
export async function checkBasis(
  ctx: Pick<ActionContext<{}>, 'checkpoint'>,
  { basis, owner }: Basis,
  /** For messages, e.g. "the pipeline refunds". */
  what: string,
  read: () => Promise<TemplateForm | undefined>,
  /** Makes something new, so that nobody else can make it at the same time. */
  claim?: () => Promise<void>,
): Promise<string[]> {
  if (!basis && !owner) return [];
  return ctx.checkpoint({
    key: `basis.${what}`,
    async fn() {
      const form = await read().catch(error => {
        if (error instanceof ApiError && error.status === 404) return undefined;
        throw error;
      });
      if (basis) assertSeen(form, basis, what);
      else if (form && form.answers.owner !== owner)
        throw new ConflictError(
          `There is already ${what}, and it belongs to ${
            form.answers.owner ?? 'nobody'
          }. Choose another name, or change it from its page`,
        );
      if (basis && form?.locked)
        throw new NotAllowedError(
          `You can't change ${what}, so nothing was changed. Ask its author, a member of its owner or your platform team`,
        );
      if (basis === NEW) await claim?.();
      return basis && form ? form.managers : [];
    },
  });
}

function assertSeen(
  form: TemplateForm | undefined,
  basis: string,
  what: string,
): void {
  if ((form?.basis ?? NEW) === basis) return;
  const done = basis === NEW ? 'made' : 'changed';
  throw new ConflictError(
    `Somebody ${
      form ? done : 'removed'
    } ${what} after you opened the form, so nothing is changed. Select “Start over”: the form shows the difference`,
  );
}
