import type {
  AuditorService,
  AuditorServiceEventSeverityLevel,
  BackstageCredentials,
  BackstageServicePrincipal,
  BackstageUserPrincipal,
  HttpAuthService,
} from '@backstage/backend-plugin-api';
import type { JsonObject } from '@backstage/types';
import type { Request, Response } from 'express';
import { withAuditEvent } from '../../runtime/audited';

/** Who makes a request. */
export interface HttpCaller<
  Principal = BackstageUserPrincipal | BackstageServicePrincipal,
> {
  credentials: BackstageCredentials<Principal>;
  /** Aborts the work when the client disconnects. */
  signal: AbortSignal;
}

type HttpUserCaller = HttpCaller<BackstageUserPrincipal>;
type Handler = (req: Request, res: Response) => Promise<void>;

/** Something that only people do. The audit log has it with the parameters of its path, also if it fails. */
interface AuditedMutation<T> {
  eventId: string;
  /** Default: medium. */
  severityLevel?: AuditorServiceEventSeverityLevel;
  /** What else the audit log says about the request. */
  meta?: JsonObject;
  act(caller: HttpUserCaller): Promise<T>;
  /** What the audit log says about the result. */
  resultMeta?(result: T): JsonObject;
  /** Default: 200. */
  status?: number;
}

/** What all routes share: they find out who the caller is, and record what must be recorded. */
export function createHandlers({
  httpAuth,
  auditor,
}: {
  httpAuth: Pick<HttpAuthService, 'credentials'>;
  auditor: AuditorService;
}) {
  const callerOf = async (req: Request, res: Response): Promise<HttpCaller> => {
    const allow = ['user' as const, 'service' as const];
    const credentials = await httpAuth.credentials(req, { allow });
    return { credentials, signal: createDisconnectSignal(res) };
  };
  const personOf = async (
    req: Request,
    res: Response,
  ): Promise<HttpUserCaller> => {
    const credentials = await httpAuth.credentials(req, { allow: ['user'] });
    return { credentials, signal: createDisconnectSignal(res) };
  };
  return {
    /** Answers people and programs. */
    read:
      (
        answer: (req: Request, caller: HttpCaller, res: Response) => unknown,
      ): Handler =>
      async (req, res) => {
        res.json(await answer(req, await callerOf(req, res), res));
      },
    /** Answers only people, and programs that act for them. */
    readAsPerson:
      (answer: (req: Request, caller: HttpUserCaller) => unknown): Handler =>
      async (req, res) => {
        res.json(await answer(req, await personOf(req, res)));
      },
    /** Opens something for people and programs, and records who reads it. */
    openRecorded: <T>(
      [req, res]: [Request, Response],
      event: { eventId: string; meta: JsonObject },
      open: (caller: HttpCaller) => Promise<T>,
    ): Promise<T> =>
      withAuditEvent(
        auditor,
        { ...event, severityLevel: 'low', request: req },
        async () => open(await callerOf(req, res)),
      ),
    change:
      <T>(describe: (req: Request) => AuditedMutation<T>): Handler =>
      async (req, res) => {
        const { eventId, severityLevel = 'medium', ...wanted } = describe(req);
        const { act, resultMeta, status = 200 } = wanted;
        const meta = { ...req.params, ...wanted.meta };
        const result = await withAuditEvent(
          auditor,
          { eventId, severityLevel, request: req, meta },
          async () => act(await personOf(req, res)),
          resultMeta,
        );
        res.status(status).json(result);
      },
  };
}

export type RouteHelpers = ReturnType<typeof createHandlers>;

function createDisconnectSignal(res: Response): AbortSignal {
  if (res.closed) return AbortSignal.abort();
  const controller = new AbortController();
  res.on('close', () => controller.abort());
  return controller.signal;
}
