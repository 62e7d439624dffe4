import {
  BODY_LIMIT,
  type CoreServices,
  type ExtensionRegistry,
} from '../../core';
import { ApprovalAnswers } from './ApprovalAnswers';
import { ApprovalRequests } from './ApprovalRequests';
import { createApprovalBodyParser } from './readApprovalBody';
import { registerApprovalActions } from './registerApprovalActions';
import { addApprovalRoutes } from './router';
import { WebhookDispatcher } from './WebhookDispatcher';

/** Lets clients ask for approval with one call, and gives them the answer. */
export function initRequests(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  const requestStore = services.execution.requests;
  const options = { ...services, requestStore };
  const requests = new ApprovalRequests(options);
  const answers = new ApprovalAnswers(options);
  registerApprovalActions({ ...services, requests, answers });
  extensions.addBodyParser(createApprovalBodyParser(BODY_LIMIT));
  extensions.addRoutes((router, helpers) =>
    addApprovalRoutes(router, {
      ...helpers,
      auditor: services.auditor,
      requests,
      answers,
    }),
  );
  extensions.addService(answers);
  extensions.addService(new WebhookDispatcher({ ...options, answers }));
}
