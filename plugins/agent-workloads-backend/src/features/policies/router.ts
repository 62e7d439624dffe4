import type { Router } from 'express';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import { objectRef } from '../../core/api/rest/requests';
import type { AuthorizedPolicies } from './AuthorizedPolicies';
import type { AuthorizedRules } from './AuthorizedRules';
import type { RuleOffers } from './RuleOffers';

interface Options extends RouteHelpers {
  policies: AuthorizedPolicies;
  rules: AuthorizedRules;
  offers: RuleOffers;
}

const RULES = '/pipelines/:cluster/:namespace/:name/rules';
const PATH = '/pipelines/:cluster/:namespace/:name/policy';

/** The policies that owners of pipelines write. */
export function addPolicyRoutes(
  router: Router,
  { change, offers, policies, read, readAsPerson, rules }: Options,
): void {
  router.get(
    PATH,
    readAsPerson((req, caller) => policies.read(objectRef(req), caller)),
  );

  router.put(
    PATH,
    change(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      act: caller => policies.write(objectRef(req), req.body, caller),
      resultMeta: ({ revision }) => ({ revision }),
    })),
  );

  router.post(
    `${PATH}/trials`,
    read((req, caller) => policies.try(objectRef(req), req.body, caller)),
  );

  router.get(
    RULES,
    read((req, caller) => rules.read(objectRef(req), caller)),
  );

  router.get(
    `${RULES}/offer`,
    readAsPerson((req, caller) => {
      const { workflowUid, nodeId } = req.query;
      const gate = { workflowUid: String(workflowUid), nodeId: String(nodeId) };
      return offers.offer(objectRef(req), gate, caller);
    }),
  );

  router.post(
    RULES,
    change(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      meta: { offer: req.body.id },
      act: caller => offers.take(objectRef(req), req.body, caller),
      resultMeta: ({ request }) => ({ request: request?.id }),
    })),
  );

  router.post(
    `${RULES}/changes`,
    change(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      meta: req.body,
      act: caller => rules.change(objectRef(req), req.body, caller),
    })),
  );
}
