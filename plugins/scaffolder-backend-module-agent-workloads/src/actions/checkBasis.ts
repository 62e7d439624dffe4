import { ConflictError, NotAllowedError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import {
  ApiError,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The value of the form field `AgentWorkloadChanges` if the environment or pipeline doesn't exist yet. */
export const NEW_BASIS = 'new';

/**
 * `basis` is the version that the user saw in the form. API clients may omit it, and an existing object must
 * then have the same `owner`.
 */
export interface Basis {
  basis?: string;
  owner?: string;
}

/**
 * Refuses to replace a version that the user did not see. The check is a checkpoint, because a retried task
 * would otherwise conflict with its own changes. Returns the external tools that manage the existing object.
 */
export async function checkBasis(
  ctx: Pick<ActionContext<{}>, 'checkpoint'>,
  { basis, owner }: Basis,
  /** For messages, e.g. "the pipeline refunds". */
  subject: string,
  read: () => Promise<TemplateForm | undefined>,
  /** Reserves a new object, so that no concurrent task can create it. */
  claim?: () => Promise<void>,
): Promise<string[]> {
  if (!basis && !owner) return [];
  return ctx.checkpoint({
    key: `basis.${subject}`,
    async fn() {
      const form = await read().catch(error => {
        if (error instanceof ApiError && error.status === 404) return undefined;
        throw error;
      });
      if (basis) assertUnchanged(form, basis, subject);
      else if (form && form.answers.owner !== owner)
        throw new ConflictError(
          `There is already ${subject}, and it belongs to ${
            form.answers.owner ?? 'nobody'
          }. Choose another name, or change it from its page`,
        );
      if (basis && form?.locked)
        throw new NotAllowedError(
          `You can't change ${subject}, so nothing was changed. Ask a member of its owner or your platform team`,
        );
      if (basis === NEW_BASIS) await claim?.();
      return basis && form ? form.managers : [];
    },
  });
}

export function assertUnchanged(
  form: TemplateForm | undefined,
  basis: string,
  subject: string,
): void {
  if ((form?.basis ?? NEW_BASIS) === basis) return;
  const verb = basis === NEW_BASIS ? 'made' : 'changed';
  throw new ConflictError(
    `Somebody ${
      form ? verb : 'removed'
    } ${subject} after you opened the form, so nothing is changed. Select “Start over”${basis === NEW_BASIS ? ', and choose another name' : ': the form shows the difference'}`,
  );
}

/** An unattended task skips what a person must look at. Its caller tells that from a failure by the error's name. */
export function assertNoReviewNeeded(reasons: readonly string[] = []): void {
  if (reasons.length > 0)
    throw new ConflictError(`Nothing was changed. ${reasons.join('. ')}`);
}

/** Why a form can't be applied unattended. */
export const listApplyObstacles = ({
  needsReview = [],
  pullRequest,
}: TemplateForm): string[] =>
  pullRequest
    ? ['A GitOps tool manages it, so it needs a pull request']
    : needsReview;
