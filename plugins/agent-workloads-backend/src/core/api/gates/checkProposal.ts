import {
  ConflictError,
  InputError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import type {
  DecisionRequest,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  assertCanReadArtifacts,
  getRunFiles,
} from '../artifacts/readArtifacts';
import { findSelectionProblem } from '../../domain/gate/selection';
import { hasBackendActions } from '../../domain/actions/actionDescriptors';
import { findEditProblem } from '../../domain/actions/checkInput';
import {
  listStartedEarlyActions,
  isChangedBySelection,
  type ActionRecord,
} from '../../domain/actions/actionRecords';
import { findRequiredActionProblem } from '../../domain/contract/requiredActions';
import { REQUEST_LOST_MESSAGE } from '../../domain/gate/restore/lostActions';
import { findBoundFileProblem } from '../../storage/runFiles/boundFiles';
import { getErrorMessage, truncate } from '../../domain/text';
import type { DecidingContext, PendingDecision } from './PendingDecision';

/**
 * Ensures that the acting step gets only a selection that fits the proposal, and every answer
 * that the agent needs. Returns true if the backend runs actions itself.
 */
export async function checkProposal(
  context: DecidingContext,
  { workload, gate, caller }: PendingDecision,
  { decision, selection = {} }: DecisionRequest,
): Promise<boolean> {
  if (!gate.proposalDigest) return false;
  assertCanReadArtifacts(caller.artifacts, workload.resource);
  const attempt = await context.attempts.getLive(workload, gate.attempt);
  const files = attempt && getRunFiles(context, attempt);
  const { proposal, descriptors, actionRecords } =
    (await files?.loadDossier(gate)) ?? {};
  // The restore marker misses a loss of only the last seconds, and then nothing else would repair or end this gate.
  const wakeController = () =>
    context.execution.wakeUps.add('workload', {
      ...workload.stored.metadata,
      cluster: workload.store.name,
    });
  if (!proposal && (await files?.isRequestLost())) {
    await wakeController();
    throw new NotFoundError(REQUEST_LOST_MESSAGE);
  }
  if (!files || !proposal)
    throw new NotFoundError(
      `The proposal of attempt ${gate.attempt} is no longer available. Its file in the S3 bucket was changed or deleted`,
    );
  const unseen =
    decision === 'approve' &&
    (await findBoundFileProblem(
      files,
      gate.nodeId,
      proposal,
      context.signal,
    ).catch(error => {
      throw new ServiceUnavailableError(
        `Nobody can approve while an evidence file can't be read: ${getErrorMessage(
          error,
        )}`,
      );
    }));
  if (unseen) throw new ConflictError(unseen);
  const isEdited = Object.keys(selection.edited ?? {}).length > 0;
  if (
    isEdited &&
    hasBackendActions(proposal) &&
    !descriptors &&
    !gate.problem
  ) {
    await wakeController();
    throw new ServiceUnavailableError(
      "Your edits can't be checked yet, because the backend is reloading this gate's actions after a database restore. Try again in a minute",
    );
  }
  assertEarlyActionsUnchanged(actionRecords, selection);
  // Whoever sends a proposal back need not answer its questions.
  const questions = proposal.questions?.filter(
    ({ id }) =>
      decision === 'approve' || Object.hasOwn(selection.answers ?? {}, id),
  );
  const verdicts = gate.policy?.actionVerdicts;
  // Send back runs nothing, so it can ask for any change.
  const required =
    decision === 'approve'
      ? (await files.getRequestContent())?.requiredActions
      : undefined;
  const problem =
    findRequiredActionProblem(proposal, required, selection) ??
    findSelectionProblem({ ...proposal, questions }, verdicts, selection) ??
    (descriptors && findEditProblem(proposal, descriptors, selection));
  if (problem) {
    throw new InputError(problem);
  }
  return descriptors !== undefined;
}

/** A conflict, because the action may have begun after the person opened the page. */
function assertEarlyActionsUnchanged(
  actionRecords: readonly ActionRecord[] | undefined,
  selection: Selection,
): void {
  const item = listStartedEarlyActions(actionRecords).find(record =>
    isChangedBySelection(selection, record),
  );
  if (item) {
    throw new ConflictError(
      `“${truncate(
        item.action.title,
        120,
      )}” was auto-approved and has already started, so it can't be excluded or edited. Reload the page to review the other actions`,
    );
  }
}
