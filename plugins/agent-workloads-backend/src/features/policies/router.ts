import type { Request, Router } from 'express';
import type { RouteHelpers, HttpCaller } from '../../core/api/rest/handlers';
import { parseObjectRefParams } from '../../core/api/rest/requestParams';
import type {
  PolicyDependencies,
  PolicyContext,
  PipelineRef,
} from './authorizePipelineRead';
import { getPolicy, writePolicy, confirmPolicy } from './policies';
import { tryPolicy } from './tryPolicy';
import { getRules, changeRule } from './rules';
import {
  getOffer,
  listSuggestions,
  previewOffer,
  acceptOffer,
} from './ruleOffers';

const RULES_PATH = '/pipelines/:cluster/:namespace/:name/rules';
const POLICY_PATH = '/pipelines/:cluster/:namespace/:name/policy';

/** The routes for pipeline policies and team rules. */
export function addPolicyRoutes(
  services: PolicyDependencies,
  router: Router,
  { mutate, read, readAsUser }: RouteHelpers,
): void {
  /** Calls an operation on the pipeline in the path. */
  const call = <Input, Output>(
    operation: (
      context: PolicyContext,
      ref: PipelineRef,
      input: Input,
    ) => Output,
    req: Request,
    caller: HttpCaller,
    input: Input = req.body,
  ) => operation({ ...services, ...caller }, parseObjectRefParams(req), input);

  router.get(
    POLICY_PATH,
    readAsUser((req, caller) => call(getPolicy, req, caller)),
  );

  router.put(
    POLICY_PATH,
    mutate(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      act: caller => call(writePolicy, req, caller),
      resultMeta: ({ revision }) => ({ revision }),
    })),
  );

  router.post(
    `${POLICY_PATH}/confirmations`,
    mutate(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      meta: { change: 'confirm' },
      act: caller => call(confirmPolicy, req, caller),
      resultMeta: ({ revision }) => ({ revision }),
    })),
  );

  router.post(
    `${POLICY_PATH}/trials`,
    read((req, caller) => call(tryPolicy, req, caller)),
  );

  router.get(
    RULES_PATH,
    read((req, caller) => call(getRules, req, caller)),
  );

  router.get(
    `${RULES_PATH}/offer`,
    readAsUser((req, caller) => {
      const { workflowUid, nodeId } = req.query;
      const gate = { workflowUid: String(workflowUid), nodeId: String(nodeId) };
      return call(getOffer, req, caller, gate);
    }),
  );

  router.get(
    `${RULES_PATH}/suggestions`,
    readAsUser((req, caller) => call(listSuggestions, req, caller)),
  );

  router.post(
    `${RULES_PATH}/previews`,
    readAsUser((req, caller) => call(previewOffer, req, caller)),
  );

  router.post(
    RULES_PATH,
    mutate(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      meta: { offer: req.body.id },
      act: caller => call(acceptOffer, req, caller),
      resultMeta: ({ request }) => ({ request: request?.id }),
    })),
  );

  router.post(
    `${RULES_PATH}/changes`,
    mutate(req => ({
      eventId: 'policy-change',
      severityLevel: 'high',
      meta: req.body,
      act: caller => call(changeRule, req, caller),
    })),
  );
}
