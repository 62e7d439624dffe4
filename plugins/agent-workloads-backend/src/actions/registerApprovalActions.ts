import type { AuditorService } from '@backstage/backend-plugin-api';
import type { ActionsRegistryService } from '@backstage/backend-plugin-api/alpha';
import { InputError } from '@backstage/errors';
import type { ApprovalAnswers } from '../requests/ApprovalAnswers';
import type { ApprovalRequests } from '../requests/ApprovalRequests';
import { audited } from '../rest/audited';

export interface ApprovalActionsOptions {
  actionsRegistry: ActionsRegistryService;
  auditor: AuditorService;
  requests: Pick<ApprovalRequests, 'ask'>;
  answers: Pick<ApprovalAnswers, 'ofId'>;
}

const READ_MS = 30_000;

/** The same as POST /approvals and GET /approvals/{id}, for AI tools. */
export function registerApprovalActions(options: ApprovalActionsOptions): void {
  registerRequestApproval(options);
  registerGetApproval(options);
}

function registerRequestApproval({
  actionsRegistry,
  auditor,
  requests,
}: ApprovalActionsOptions): void {
  actionsRegistry.register({
    name: 'request-approval',
    title: 'Ask people for an approval',
    description:
      'Asks other people before something happens. After their approval, the portal runs each action that has "use". Use this to run a software template: {"id": "db", "title": "New database", "use": "scaffolder:execute-template", "parameters": {"templateRef": "template:default/database", "values": {"name": "shop"}}}. Give the user the url, and read the answer later with get-approval. People can take days.',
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
                'A new random text for each request, e.g. a UUID; the same one only to repeat a call',
              ),
            title: z
              .string()
              .min(1)
              .max(1024)
              .describe('What people decide about'),
            description: z.string().max(4096).nullish().describe('Why'),
            confidence: z.number().min(0).max(1).nullish(),
            actions: z.array(
              z
                .object({
                  id: z.string(),
                  title: z.string().describe('What happens, in a few words'),
                  use: z
                    .string()
                    .nullish()
                    .describe(
                      'An action that the portal runs, as plugin:name. Without it, you do the action yourself after the approval',
                    ),
                  parameters: z
                    .record(z.unknown())
                    .nullish()
                    .describe('The input of the action'),
                  independent: z
                    .boolean()
                    .nullish()
                    .describe(
                      'True if it needs no other action. If it has "use" and the rules allow it, it runs before people decide about the others',
                    ),
                })
                .passthrough(),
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
              .describe('What approvers must answer'),
            files: z
              .array(
                z.object({
                  name: z.string().min(1).max(128).describe('E.g. plan.md'),
                  text: z.string().nullish(),
                  base64: z.string().nullish(),
                }),
              )
              .max(20)
              .nullish()
              .describe('Evidence for the approvers'),
            approvers: z
              .array(z.string().max(253))
              .max(40)
              .nullish()
              .describe('Entity refs of users and groups. There is a default'),
            requiredApprovals: z.number().int().min(1).max(10).nullish(),
            mustInclude: z.array(z.string().max(253)).max(12).nullish(),
            mode: z.enum(['Manual', 'PolicyThenManual']).nullish(),
            timeout: z
              .number()
              .int()
              .min(30)
              .max(604_800)
              .nullish()
              .describe('Seconds that people have; default: three days'),
            webhook: z.string().max(2048).nullish(),
            cluster: z.string().max(63).nullish(),
            namespace: z.string().max(63).nullish(),
            pipeline: z.string().max(253).nullish(),
          })
          .strict(),
      output: z =>
        z.object({
          id: z.string().describe('For get-approval'),
          url: z.string().describe('The page where people decide'),
        }),
    },
    async action({ input: { idempotencyKey, ...request }, credentials }) {
      assertSafeNumbers(request);
      const { id, url } = await audited(
        auditor,
        {
          eventId: 'approval-request',
          severityLevel: 'medium',
          meta: { by: 'action' },
        },
        () => requests.ask(request, credentials, idempotencyKey),
        ({ workload }) => workload,
      );
      return { output: { id, url } };
    },
  });
}

function registerGetApproval({
  actionsRegistry,
  answers,
}: ApprovalActionsOptions): void {
  actionsRegistry.register({
    name: 'get-approval',
    title: 'Get the answer to a request for approval',
    description:
      'Tells how a request stands. Only the state Approved allows anything, and only the actions in the answer, with the parameters that they have there. The portal runs those with "use": do not run them again. Their "result" says how far it is. The portal has begun those in "early" in any state, also after a rejection.',
    attributes: { readOnly: true, idempotent: true },
    schema: {
      input: z => z.object({ id: z.string().max(253) }),
      output: z =>
        z.object({
          state: z
            .string()
            .describe(
              'Pending, Waiting, Approved, Rejected, SentBack, Expired or Failed',
            ),
          message: z.string(),
          isEnded: z
            .boolean()
            .describe('False while people decide, and while actions run'),
          url: z.string(),
          by: z.array(z.string()).describe('Who decided'),
          comments: z.array(z.object({ by: z.string(), text: z.string() })),
          actions: z.array(z.record(z.unknown())).describe('What is approved'),
          early: z
            .array(z.record(z.unknown()))
            .optional()
            .describe('What the portal began before people decided'),
          answers: z.record(z.unknown()),
          webhookProblem: z.string().optional(),
        }),
    },
    async action({ input: { id }, credentials }) {
      const signal = AbortSignal.timeout(READ_MS);
      return { output: await answers.ofId(id, { credentials, signal }) };
    },
  });
}

/** Backstage has parsed the call already, and JavaScript rounds long numbers. So nobody knows what the tool sent. */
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
