import type { AttemptView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { maskRunMessage } from '../../domain/run/masking/RunMessage';
import { markStopped } from '../../domain/run/stoppedSteps';
import { readStatusMessage } from '../../domain/workload/messageKinds';
import type { WorkloadRef } from '../permissions/resource';
import type { CallContext } from '../callers/CallerResolver';
import type { ViewServices } from './services';
import { getAttemptMask, isConnectedAttempt } from '../read/getAttemptMask';
import {
  CONTENT_PERMISSIONS,
  getDisclosure,
  redactMessage,
} from '../masking/disclosure';
import { maskNodeValues, maskSentence } from '../masking/maskValues';
import { redactNode } from '../masking/redactViews';
import { showOutputs, showParameters } from './showParameters';
import { loadAttempt } from '../read/loadAttempt';

/** An attempt with its graph. Its parameters are protected like artifacts, as are the steps' values in a connected namespace. */
export async function getAttemptView(
  context: CallContext<ViewServices>,
  ref: WorkloadRef & { attempt: number },
): Promise<AttemptView> {
  const snapshot = await loadAttempt(context, ref);
  const dataLoss = snapshot.describeDeletionLoss?.() ?? [];
  const view: AttemptView = {
    ...snapshot.view,
    nodes: snapshot.view.nodes.map(markStopped),
    ...(dataLoss.length > 0 && { dataLoss }),
    ...(snapshot.hasPipelineChanged?.() && { pipelineChanged: true }),
  };
  if (isConnectedAttempt(context, snapshot)) {
    const access = await context.permissions.authorize(
      context.credentials,
      CONTENT_PERMISSIONS,
    );
    const disclosure = getDisclosure(access, snapshot.resource, true);
    const mask = await getAttemptMask(context, snapshot);
    view.nodes = view.nodes.map(node =>
      redactNode(maskNodeValues(node, mask), disclosure),
    );
    view.message &&= redactMessage(
      maskRunMessage(
        readStatusMessage(snapshot.status ?? {}, view.message),
        text => maskSentence(text, mask),
      ),
      disclosure,
    );
  }
  return {
    ...view,
    ...(await showParameters(context, snapshot)),
    ...(await showOutputs(context, snapshot)),
  };
}
