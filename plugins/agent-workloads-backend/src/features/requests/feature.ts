import type { ApprovalRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Router } from 'express';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import {
  getValidatedQuery,
  parseWorkloadParams,
} from '../../core/api/rest/requestParams';
import { BODY_LIMIT } from '../../core/api/rest/validation';
import { withAuditEvent } from '../../core/runtime/audited';
import type { RequestServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { getApproval, getApprovalOfWorkload, withdrawRequest } from './answers';
import { LongPolls } from './LongPolls';
import { createApprovalBodyParser } from './readApprovalBody';
import { recordReceipt } from './recordReceipt';
import { registerApprovalActions } from './registerApprovalActions';
import { previewRequest, submitRequest } from './submitRequest';
import { WebhookDispatcher } from './WebhookDispatcher';

/** Lets clients ask for approval with one call, and gives them the answer. */
export function initRequests(
  services: RequestServices,
  extensions: ExtensionRegistry,
): void {
  const polls = new LongPolls(services);
  registerApprovalActions(services, polls);
  extensions.addBodyParser(createApprovalBodyParser(BODY_LIMIT));
  extensions.addRoutes((router, helpers) =>
    addRoutes(services, polls, router, helpers),
  );
  extensions.addService(polls);
  extensions.addService(
    new WebhookDispatcher(services, (id, caller) =>
      getApproval(services, id, caller),
    ),
  );
}

function addRoutes(
  services: RequestServices,
  polls: LongPolls,
  router: Router,
  { read }: RouteHelpers,
): void {
  router.post(
    '/approvals',
    read((req, { credentials }, res) => {
      const request: ApprovalRequest = req.body;
      const key = req.get('Idempotency-Key');
      if (getValidatedQuery<{ dryRun: boolean }>(req).dryRun)
        return previewRequest(services, request, credentials, key);
      return withAuditEvent(
        services.auditor,
        { eventId: 'approval-request', severityLevel: 'medium', request: req },
        async () => {
          const receipt = await submitRequest(
            services,
            request,
            credentials,
            key,
          );
          res.status(201);
          return receipt;
        },
        ({ workload }) => workload,
      );
    }),
  );

  router.get(
    '/approvals/:id',
    read((req, caller) => {
      const { wait = 0 } = getValidatedQuery<{ wait?: number }>(req);
      return polls.waitFor(req.params.id ?? '', wait, caller);
    }),
  );

  router.delete(
    '/approvals/:id',
    read((req, caller) => {
      const { id = '' } = req.params;
      return withAuditEvent(
        services.auditor,
        {
          eventId: 'approval-withdraw',
          severityLevel: 'medium',
          request: req,
          meta: { id },
        },
        () => withdrawRequest(services, id, caller),
        ({ state, isStopped }) => ({ state, isStopped }),
      );
    }),
  );

  router.get(
    '/workloads/:cluster/:namespace/:name/approval',
    read(async (req, caller) => {
      const ref = parseWorkloadParams(req);
      const approval = await getApprovalOfWorkload(services, ref, caller);
      recordReceipt(services, approval, caller.signal);
      return approval;
    }),
  );
}
