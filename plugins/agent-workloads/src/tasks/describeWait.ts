import {
  type AgentWorkloadsClient,
  PHRASES,
  type ShownGateState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The link to the request, in the message with which the approval step ended its task. */
const GATE_LINK =
  /\[[^\]]*]\(\/agent-workloads\/([^/]+)\/([^/]+)\/([^/]+)\/gate[^)]*\)/g;
/** The message links to a page that asks first. The output's link needs only one click. */
const RETRY_LINK = new RegExp(String.raw`\[${PHRASES.retryLink}]\([^)]*\)`);

const CONTINUE = 'To continue the task, select Retry here';
const END = 'Select Retry here to end the task, or Start Over to ask again';
const OUTCOMES = {
  Approved: ['The request was approved', CONTINUE],
  Changed: ['The request was approved with changes', CONTINUE],
  Answered: ['The request was answered', CONTINUE],
  NothingApproved: ['None of the request’s actions was approved', END],
  NothingProposed: ['The request has no actions', END],
  Revoked: ['The approval was revoked', END],
  SentBack: ['The request was sent back', END],
  Rejected: ['The request was rejected', END],
  TimedOut: ['The request has timed out', END],
  Bypassed: ['The request’s gate was bypassed', END],
  Cancelled: ['The request was canceled', END],
} satisfies Record<Exclude<ShownGateState, 'Waiting'>, [string, string]>;

/** What a paused task's page says. The task's message is as old as the pause, so the request is read again. */
export async function describeWait(
  api: Pick<AgentWorkloadsClient, 'getWorkload'>,
  message: string,
): Promise<{ title: string; content: string }> {
  const content = `${message.replace(RETRY_LINK, 'select Retry here')}.`;
  const waiting = { title: 'People decide', content };
  const [link, ...path] = [...message.matchAll(GATE_LINK)].at(-1) ?? [];
  if (!link || !message.startsWith(PHRASES.taskWaits)) return waiting;
  try {
    const [cluster = '', namespace = '', name = ''] =
      path.map(decodeURIComponent);
    const ref = { cluster, namespace, name };
    const [gate] = (await api.getWorkload(ref, { attempt: 1 })).gateHistory;
    const state = gate?.standing ?? gate?.state ?? 'Waiting';
    if (state === 'Waiting') return waiting;
    const [title, next] = OUTCOMES[state];
    return { title, content: `${link}. ${next}.` };
  } catch {
    return {
      title: 'The request can’t be read',
      content: `It may have been decided since the task paused. ${link}. To check, select Retry here.`,
    };
  }
}
