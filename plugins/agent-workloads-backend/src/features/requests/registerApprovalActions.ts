import { exactNumbers } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import type { z as zod, ZodTypeAny } from 'zod/v3';
import { assertBodyLimits } from '../../core/api/rest/bodyLimits';
import { withdrawRequest } from './answers';
import type { LongPolls } from './LongPolls';
import { submitRequest } from './submitRequest';
import { withAuditEvent } from '../../core/runtime/audited';
import type { RequestServices } from './services';

const READ_TIMEOUT_MS = 60_000;

/** The routes below /approvals, for MCP clients. */
export function registerApprovalActions(
  services: RequestServices,
  polls: LongPolls,
): void {
  registerRequestApproval(services);
  registerGetApproval(services, polls);
  registerWithdrawApproval(services);
}

function registerRequestApproval(services: RequestServices): void {
  services.actionsRegistry.register({
    name: 'request-approval',
    title: 'Ask people for an approval',
    description:
      'Requests approval for a list of actions. After the approval, Backstage runs each action that has "use". Use this to run a software template: {"id": "db", "title": "New database", "use": "scaffolder:execute-template", "parameters": {"templateRef": "template:default/database", "values": {"name": "shop"}}}. Give the user the url, and read the decision later with get-approval. Approvers can take days. The whole call must be smaller than 100 KiB, so link to larger files instead of sending them.',
    attributes: { readOnly: false, destructive: false, idempotent: true },
    schema: {
      input: z =>
        z
          .object({
            idempotencyKey: z
              .string()
              .min(8)
              .max(128)
              .describe(
                'A unique value for each request, such as a UUID. Reuse it only to retry the same call',
              ),
            title: z
              .string()
              .min(1)
              .max(1024)
              .describe(
                'A short summary of what you are asking approval for, such as "Create the shop database". Approvers see it as the heading',
              ),
            description: z
              .string()
              .max(4096)
              .nullish()
              .describe('Background that helps approvers decide'),
            confidence: optional(z, z.number().min(0).max(1)).describe(
              'How sure you are that the actions you propose are right, from 0 to 1. Approvers and the approval policy see it. By itself, it approves nothing',
            ),
            actions: z
              .array(
                z
                  .object({
                    id: z
                      .string()
                      .describe(
                        'An ID that you choose for this action, unique in the request. get-approval refers to the action by it',
                      ),
                    title: z
                      .string()
                      .describe('What the action does, in a few words'),
                    kind: z
                      .string()
                      .nullish()
                      .describe(
                        'The type of action, which policies can match. If you will carry out the action yourself (no "use"), give the name of the tool that you will call',
                      ),
                    use: z
                      .string()
                      .nullish()
                      .describe(
                        'The ID of an action for Backstage to run once it is approved, such as scaffolder:execute-template. It is the MCP tool name with a colon instead of the dot. If you omit this, you carry out the action yourself',
                      ),
                    parameters: z
                      .record(z.unknown())
                      .nullish()
                      .describe(
                        'The arguments with which the action runs if it is approved, such as {"order": 42}. Approvers see them',
                      ),
                    independent: z
                      .boolean()
                      .nullish()
                      .describe(
                        'True if this action does not depend on the others in the request. With mode PolicyThenManual, it starts before approvers decide on the rest if it has "use", the policy allows it, and agentWorkloads.approvals.withoutPeople in app-config lists it',
                      ),
                  })
                  .passthrough(),
              )
              .describe(
                'The actions that you propose and want approved, such as [{"id": "r1", "title": "Refund order 42", "kind": "refund", "parameters": {"order": 42}}]',
              ),
            questions: z
              .array(
                z
                  .object({
                    id: z.string(),
                    text: z.string(),
                    type: z.enum(['string', 'number', 'boolean']),
                  })
                  .passthrough(),
              )
              .nullish()
              .describe(
                'Questions that an approver must answer in order to approve, such as [{"id": "region", "text": "Which region?", "type": "string"}]. get-approval returns the answers',
              ),
            files: z
              .array(
                z.object({
                  name: z
                    .string()
                    .min(1)
                    .max(128)
                    .describe('The file name, such as plan.md'),
                  text: z
                    .string()
                    .nullish()
                    .describe('The content of a text file'),
                  base64: z
                    .string()
                    .nullish()
                    .describe('The Base64-encoded content of a binary file'),
                }),
              )
              .max(20)
              .nullish()
              .describe('Supporting files for approvers to review'),
            approvers: optional(
              z,
              z.array(z.string().max(253)).max(40),
            ).describe(
              'The entity refs of up to 16 users and groups who may decide. If app-config or the pipeline limits the approvers, other entries are ignored. Omit this to use the configured approvers',
            ),
            requiredApprovals: optional(
              z,
              z.number().int().min(1).max(10),
            ).describe(
              'How many different people must approve, unless the policy auto-approves. A higher minimum in app-config or on the pipeline takes precedence',
            ),
            mustInclude: optional(
              z,
              z.array(z.string().max(253)).max(12),
            ).describe(
              'The entity refs of up to 4 groups, such as group:default/security. At least one member of each must approve, unless the policy auto-approves. The groups are added to approvers, unless app-config or the pipeline limits the approvers',
            ),
            mode: optional(z, z.enum(['Manual', 'PolicyThenManual'])).describe(
              'Who decides on the request. With Manual, the default, people always do. With PolicyThenManual, a policy or rule that was written for the pipeline can approve it automatically, and people are asked otherwise',
            ),
            timeout: optional(
              z,
              z.number().int().min(30).max(604_800),
            ).describe(
              'How many seconds approvers have to decide. Default: three days, unless configured otherwise',
            ),
            webhook: z
              .string()
              .max(2048)
              .nullish()
              .describe(
                'A URL to which Backstage posts the decision as JSON. Its origin must be allowed in app-config',
              ),
            metadata: optional(z, z.record(z.unknown())).describe(
              'Your own data, at most 4 KiB, which get-approval returns unchanged',
            ),
            cluster: z
              .string()
              .max(63)
              .nullish()
              .describe(
                'The Kubernetes cluster in which the approval request is created. Omit this to use the one configured in app-config',
              ),
            namespace: z
              .string()
              .max(63)
              .nullish()
              .describe(
                'The Kubernetes namespace in which the approval request is created. Omit this to use the one configured in app-config',
              ),
            pipeline: z
              .string()
              .max(253)
              .nullish()
              .describe(
                'The name of the pipeline (Argo workflow template) that handles the request, and whose approval settings and policy apply. Omit this to use the one configured in app-config',
              ),
          })
          .strict(),
      output: z =>
        z.object({
          id: z.string().describe("The request's ID. Pass it to get-approval"),
          url: z
            .string()
            .describe('The URL of the page on which approvers decide'),
          isNew: z
            .boolean()
            .describe(
              'False if an earlier call with the same idempotencyKey created the request',
            ),
          warnings: z
            .array(z.string())
            .describe('Possible problems that did not prevent the request'),
        }),
    },
    async action({ input: { idempotencyKey, ...sent }, credentials }) {
      assertBodyLimits(sent);
      assertSafeNumbers(sent);
      // Repairs lone surrogates, as the REST API does.
      const request = exactNumbers(JSON.stringify(sent)) as typeof sent;
      const { id, url, isNew, warnings } = await withAuditEvent(
        services.auditor,
        {
          eventId: 'approval-request',
          severityLevel: 'medium',
          meta: { by: 'action' },
        },
        () => submitRequest(services, request, credentials, idempotencyKey),
        ({ workload }) => workload,
      );
      return { output: { id, url, isNew, warnings } };
    },
  });
}

function registerGetApproval(
  services: RequestServices,
  polls: LongPolls,
): void {
  services.actionsRegistry.register({
    name: 'get-approval',
    title: 'Get the answer to a request for approval',
    description:
      'Returns the state of an approval request, and its decision. Go ahead as planned only if mayProceed is true. While isHeld is true, do nothing, and tell the user the message. Otherwise, if the state is Approved without mayProceed, actions are still running or have failed, or approvers edited or excluded some: wait for isEnded, and tell the user. Never do more than the actions in the answer, with the parameters that they have there. Backstage runs the actions that have "use", and reports their progress in "result", so do not run them yourself. It has already started those in "early", even if the request was rejected.',
    attributes: { readOnly: true, idempotent: true },
    schema: {
      input: z =>
        z.object({
          id: z
            .string()
            .max(253)
            .describe('The ID that request-approval returned'),
          wait: optional(z, z.number().int().min(0)).describe(
            'How many seconds to wait for the approval request to finish before returning its current state, at most 25. Omit this to return immediately',
          ),
        }),
      output: createApprovalSchema,
    },
    async action({ input: { id, wait }, credentials }) {
      const caller = {
        credentials,
        signal: AbortSignal.timeout(READ_TIMEOUT_MS),
      };
      return { output: await polls.waitFor(id, wait ?? 0, caller) };
    },
  });
}

function registerWithdrawApproval(services: RequestServices): void {
  services.actionsRegistry.register({
    name: 'withdraw-approval',
    title: 'Withdraw a request for approval',
    description:
      'Withdraws a request that is no longer needed. People can no longer decide, and no further action starts. Actions that already ran are not undone. If isStopped is false in the answer, the request had already ended.',
    attributes: { readOnly: false, destructive: true, idempotent: true },
    schema: {
      input: z =>
        z.object({
          id: z
            .string()
            .max(253)
            .describe('The ID that request-approval returned'),
        }),
      output: createApprovalSchema,
    },
    async action({ input: { id }, credentials }) {
      const caller = {
        credentials,
        signal: AbortSignal.timeout(READ_TIMEOUT_MS),
      };
      const output = await withAuditEvent(
        services.auditor,
        {
          eventId: 'approval-withdraw',
          severityLevel: 'medium',
          meta: { by: 'action', id },
        },
        () => withdrawRequest(services, id, caller),
        ({ state, isStopped }) => ({ state, isStopped }),
      );
      return { output };
    },
  });
}

function createApprovalSchema(z: typeof zod) {
  return z.object({
    state: z
      .string()
      .describe(
        'The state of the approval request: Pending (being evaluated), Waiting (for approvers), Approved, Rejected, SentBack (an approver wants changes), Expired or Failed (also if it was withdrawn). Check mayProceed before you act',
      ),
    message: z
      .string()
      .describe('What the request is waiting for, or how it ended'),
    mayProceed: z
      .boolean()
      .describe(
        'True if you may go ahead exactly as you proposed: the request is approved, no action was edited or excluded, it is not withdrawn, stopped or on hold (isHeld), and all actions that Backstage runs for you (those with "use") are done',
      ),
    isStopped: z
      .boolean()
      .describe(
        'True if the approval request was cancelled: somebody withdrew it, or stopped or deleted the workload that represents it in Backstage',
      ),
    isEnded: z
      .boolean()
      .describe(
        'True once the approval request has finished, so you can stop polling. False while it is undecided or on hold (isHeld), and while Backstage runs its approved actions. An emergency stop can still hold or revoke an approval afterwards',
      ),
    isHeld: z
      .boolean()
      .optional()
      .describe(
        'True while the request is on hold because of an emergency stop, which blocks all work in its scope. Do not act on it, even if it is approved. After the stop is released, the hold lasts while the policy denies the request or is unavailable',
      ),
    url: z.string().describe("The URL of the request's page in Backstage"),
    policyReasons: z
      .array(z.string())
      .optional()
      .describe(
        'Why the policy denied the request or some of its actions. While the state is Waiting, also why it was not auto-approved',
      ),
    by: z
      .array(z.string())
      .describe(
        'Who approved or rejected the request: the entity refs of users, or "policy" for an automatic decision',
      ),
    comments: z
      .array(z.object({ by: z.string(), text: z.string() }))
      .describe("The approvers' comments"),
    actions: z
      .array(z.record(z.unknown()))
      .describe(
        'The actions from your request that were approved, with any edits that approvers made to their parameters. Backstage runs those with "use", and you carry out the others',
      ),
    excluded: z
      .array(z.string())
      .describe(
        'The IDs of the actions from your request that approvers left out of the approval or that the policy denied. Do not run them',
      ),
    early: z
      .array(z.record(z.unknown()))
      .optional()
      .describe(
        'The actions that Backstage started before approvers decided, because you marked them as independent and the policy allowed them. Do not run them yourself',
      ),
    changes: z
      .record(z.unknown())
      .optional()
      .describe(
        'If an approver returned the request for revision (state SentBack), what to change in your next request: "excluded" lists the IDs of actions to drop, and "edited" has new parameters by action ID',
      ),
    answers: z
      .record(z.unknown())
      .describe(
        "The approvers' answers to the questions in your request, by question ID",
      ),
    metadata: z
      .record(z.unknown())
      .optional()
      .describe('The metadata that you sent with the request'),
    webhookProblem: z
      .string()
      .optional()
      .describe(
        "Why Backstage's last attempt to post to the request's webhook URL failed",
      ),
  });
}

/** Models often fill a field that they don't need with null or an empty text. */
function optional<T extends ZodTypeAny>(z: typeof zod, schema: T) {
  return z.preprocess(
    value => (value === '' ? undefined : value),
    schema.nullish(),
  );
}

/**
 * Backstage has already parsed the call, and JavaScript rounds long numbers, so the value that the client sent is lost.
 */
function assertSafeNumbers(request: object): void {
  JSON.stringify(request, (name, value) => {
    if (typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER)
      throw new InputError(
        `Nobody could approve this: the number in ${JSON.stringify(
          name,
        )} has too many digits. Write it as a string`,
      );
    return value;
  });
}
