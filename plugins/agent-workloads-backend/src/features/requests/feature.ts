import { BODY_LIMIT } from '../../core/api/rest/validation';
import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { ApprovalAnswers } from './ApprovalAnswers';
import { ApprovalRequests } from './ApprovalRequests';
import { readApprovalBody } from './readApprovalBody';
import { registerApprovalActions } from './registerApprovalActions';
import { RequestTable } from './RequestTable';
import { addApprovalRoutes } from './router';
import { Webhooks } from './Webhooks';

/** Lets clients ask for approval with one call, and gives them the answer. */
export function requestsFeature(): Feature {
  return createFeature({
    deps: [
      'absentApprovers',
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
      'live',
      'logger',
      'namespacePermissions',
      'portal',
      'portalUrl',
      'sealer',
      'settings',
      'workloads',
    ],
    init(services, extensions) {
      const requestStore = new RequestTable(services.db);
      const options = { ...services, requestStore };
      const requests = new ApprovalRequests(options);
      const answers = new ApprovalAnswers(options);
      registerApprovalActions({ ...services, requests, answers });
      extensions.setRequestSource(requestStore);
      extensions.addBodyParser(readApprovalBody(BODY_LIMIT));
      extensions.addRoutes((router, helpers) =>
        addApprovalRoutes(router, {
          ...helpers,
          auditor: services.auditor,
          requests,
          answers,
        }),
      );
      extensions.addService(answers);
      extensions.addService(new Webhooks({ ...options, answers }));
      extensions.addPruner(before => requestStore.prune(before));
    },
  });
}
