import type { Router } from 'express';
import { type RouteHelpers, parseObjectRefParams } from '../../core';
import type { AuthorizedPolicies } from './AuthorizedPolicies';
import type { AuthorizedRules } from './AuthorizedRules';
import type { RuleOffers } from './RuleOffers';

interface Options extends RouteHelpers {
  policies: AuthorizedPolicies;
  rules: AuthorizedRules;
  offers: RuleOffers;
}

const RULES_PATH = '/pipelines/:cluster/:namespace/:name/rules';
const POLICY_PATH = '/pipelines/:cluster/:namespace/:name/policy';

/** The routes for pipeline policies and team rules. */
export function addPolicyRoutes(
  router: Router,
  { mutate, offers, policies, read, readAsUser, rules }: Options,
): void {
  router.get(
    POLICY_PATH,
    readAsUser((req, caller) =>
      policies.read(parseObjectRefParams(req), caller),
    ),
  );

  router.put(
    POLICY_PATH,
    mutate(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      act: caller =>
        policies.write(parseObjectRefParams(req), req.body, caller),
      resultMeta: ({ revision }) => ({ revision }),
    })),
  );

  router.post(
    `${POLICY_PATH}/confirmations`,
    mutate(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      meta: { change: 'confirm' },
      act: caller =>
        policies.confirm(parseObjectRefParams(req), req.body, caller),
      resultMeta: ({ revision }) => ({ revision }),
    })),
  );

  router.post(
    `${POLICY_PATH}/trials`,
    read((req, caller) =>
      policies.dryRun(parseObjectRefParams(req), req.body, caller),
    ),
  );

  router.get(
    RULES_PATH,
    read((req, caller) => rules.read(parseObjectRefParams(req), caller)),
  );

  router.get(
    `${RULES_PATH}/offer`,
    readAsUser((req, caller) => {
      const { workflowUid, nodeId } = req.query;
      const gate = { workflowUid: String(workflowUid), nodeId: String(nodeId) };
      return offers.getOffer(parseObjectRefParams(req), gate, caller);
    }),
  );

  router.get(
    `${RULES_PATH}/suggestions`,
    readAsUser((req, caller) =>
      offers.listSuggestions(parseObjectRefParams(req), caller),
    ),
  );

  router.post(
    `${RULES_PATH}/previews`,
    readAsUser((req, caller) =>
      offers.preview(parseObjectRefParams(req), req.body, caller),
    ),
  );

  router.post(
    RULES_PATH,
    mutate(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      meta: { offer: req.body.id },
      act: caller => offers.accept(parseObjectRefParams(req), req.body, caller),
      resultMeta: ({ request }) => ({ request: request?.id }),
    })),
  );

  router.post(
    `${RULES_PATH}/changes`,
    mutate(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      meta: req.body,
      act: caller => rules.change(parseObjectRefParams(req), req.body, caller),
    })),
  );
}
