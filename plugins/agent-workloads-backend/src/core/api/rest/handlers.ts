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

/** A mutation is audited with its path parameters, even if it fails. */
interface AuditedMutation<T, Caller> {
  eventId: string;
  /** Default: medium. */
  severityLevel?: AuditorServiceEventSeverityLevel;
  /** Additional audit metadata about the request. */
  meta?: JsonObject;
  act(caller: Caller): Promise<T>;
  /** Audit metadata about the result. */
  resultMeta?(result: T): JsonObject;
  /** Default: 200. */
  status?: number;
}

/** Helpers that all routes share, to authenticate the caller and write audit events. */
export function createHandlers({
  httpAuth,
  auditor,
}: {
  httpAuth: Pick<HttpAuthService, 'credentials'>;
  auditor: AuditorService;
}) {
  const authenticate = async (
    req: Request,
    res: Response,
  ): Promise<HttpCaller> => {
    const allow = ['user' as const, 'service' as const];
    const credentials = await httpAuth.credentials(req, { allow });
    return { credentials, signal: createDisconnectSignal(res) };
  };
  const authenticateUser = async (
    req: Request,
    res: Response,
  ): Promise<HttpUserCaller> => {
    const credentials = await httpAuth.credentials(req, { allow: ['user'] });
    return { credentials, signal: createDisconnectSignal(res) };
  };
  const createMutate =
    <Caller>(identify: (req: Request, res: Response) => Promise<Caller>) =>
    <T>(describe: (req: Request) => AuditedMutation<T, Caller>): Handler =>
    async (req, res) => {
      const { eventId, severityLevel = 'medium', ...mutation } = describe(req);
      const { act, resultMeta, status = 200 } = mutation;
      const meta = { ...req.params, ...mutation.meta };
      const result = await withAuditEvent(
        auditor,
        { eventId, severityLevel, request: req, meta },
        async () => act(await identify(req, res)),
        resultMeta,
      );
      res.status(status).json(result);
    };
  return {
    /** Handles a read by a user or a service. */
    read:
      (
        handler: (req: Request, caller: HttpCaller, res: Response) => unknown,
      ): Handler =>
      async (req, res) => {
        res.json(await handler(req, await authenticate(req, res), res));
      },
    /** Handles a read by a user, or by a service on a user's behalf. */
    readAsUser:
      (handler: (req: Request, caller: HttpUserCaller) => unknown): Handler =>
      async (req, res) => {
        res.json(await handler(req, await authenticateUser(req, res)));
      },
    /** Opens a resource for a user or a service, and audits the read. */
    openAudited: <T>(
      [req, res]: [Request, Response],
      event: { eventId: string; meta: JsonObject },
      open: (caller: HttpCaller) => Promise<T>,
    ): Promise<T> =>
      withAuditEvent(
        auditor,
        { ...event, severityLevel: 'low', request: req },
        async () => open(await authenticate(req, res)),
      ),
    /** Handles a mutation by a user, or by a service on a user's behalf. */
    mutate: createMutate(authenticateUser),
    /** Also admits services with their own token, so the mutation must check which ones. */
    mutateAsUserOrService: createMutate(authenticate),
  };
}

export type RouteHelpers = ReturnType<typeof createHandlers>;

function createDisconnectSignal(res: Response): AbortSignal {
  if (res.closed) return AbortSignal.abort();
  const controller = new AbortController();
  res.on('close', () => controller.abort());
  return controller.signal;
}
