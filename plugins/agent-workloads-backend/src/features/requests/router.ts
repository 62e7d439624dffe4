import type { ApprovalRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Router } from 'express';
import type { AuditorService } from '@backstage/backend-plugin-api';
import {
  withAuditEvent,
  type RouteHelpers,
  getValidatedQuery,
  parseWorkloadParams,
} from '../../core';
import type { ApprovalRequests } from './ApprovalRequests';
import type { ApprovalAnswers } from './ApprovalAnswers';

interface Options extends RouteHelpers {
  auditor: AuditorService;
  requests: ApprovalRequests;
  answers: ApprovalAnswers;
}

/** The routes to submit, read and withdraw approval requests. */
export function addApprovalRoutes(
  router: Router,
  { answers, auditor, read, requests }: Options,
): void {
  router.post(
    '/approvals',
    read((req, { credentials }, res) => {
      const request: ApprovalRequest = req.body;
      const key = req.get('Idempotency-Key');
      if (getValidatedQuery<{ dryRun: boolean }>(req).dryRun)
        return requests.preview(request, credentials, key);
      return withAuditEvent(
        auditor,
        { eventId: 'approval-request', severityLevel: 'medium', request: req },
        async () => {
          const receipt = await requests.submit(request, credentials, key);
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
      return answers.waitFor(req.params.id ?? '', wait, caller);
    }),
  );

  router.delete(
    '/approvals/:id',
    read((req, caller) => {
      const { id = '' } = req.params;
      return withAuditEvent(
        auditor,
        {
          eventId: 'approval-withdraw',
          severityLevel: 'medium',
          request: req,
          meta: { id },
        },
        () => answers.withdraw(id, caller),
        ({ state, isStopped }) => ({ state, isStopped }),
      );
    }),
  );

  router.get(
    '/workloads/:cluster/:namespace/:name/approval',
    read((req, caller) =>
      answers.getByWorkload(parseWorkloadParams(req), caller),
    ),
  );
}
