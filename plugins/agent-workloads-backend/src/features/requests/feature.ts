import { BODY_LIMIT } from '../../core/api/rest/validation';
import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { ApprovalAnswers } from './ApprovalAnswers';
import { ApprovalRequests } from './ApprovalRequests';
import { createApprovalBodyParser } from './readApprovalBody';
import { registerApprovalActions } from './registerApprovalActions';
import { RequestStore } from './RequestStore';
import { addApprovalRoutes } from './router';
import { WebhookDispatcher } from './WebhookDispatcher';

/** The core services that sending and answering requests needs. */
export const REQUEST_DEPS = [
  'approverValidator',
  'actionsRegistry',
  'approvalsConfig',
  'artifacts',
  'auditor',
  'auth',
  'callers',
  'clock',
  'clusters',
  'db',
  'gateSeconds',
  'liveWorkloads',
  'logger',
  'namespacePermissions',
  'execution',
  'portalUrl',
  'sealer',
  'settings',
  'stops',
  'workloads',
] as const;

/** Lets clients ask for approval with one call, and gives them the answer. */
export function requestsFeature(): Feature {
  return createFeature({
    deps: REQUEST_DEPS,
    init(services, extensions) {
      const requestStore = new RequestStore(services.db);
      const options = { ...services, requestStore };
      const requests = new ApprovalRequests(options);
      const answers = new ApprovalAnswers(options);
      registerApprovalActions({ ...services, requests, answers });
      extensions.setRequestSource(requestStore);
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
      extensions.addPruner(before => requestStore.prune(before));
    },
  });
}
