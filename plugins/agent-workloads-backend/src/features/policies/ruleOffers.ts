import {
  agentWorkloadReadPermission,
  type AskedApproval,
  type RuleOffer,
  type RuleRequest,
  type RuleSuggestions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  InputError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import { toGateResource } from '../../core/api/gates/toGateResource';
import { addDays, toLocalDay } from '../../core/domain/rules/days';
import { findRuleOrigin } from '../../core/domain/rules/origins';
import { getPolicyFileNames } from '../../core/policy/findPolicy';
import type { GateEvaluation } from '../../core/policy/GateEvaluationStore';
import type { GateId } from '../../core/storage/ActionStore';
import { addRule, type NewRule } from './addRule';
import {
  toPipelineKey,
  authorizePipelineRead,
  type PipelineRef,
  type PolicyContext,
} from './authorizePipelineRead';
import { getActionKind } from './domain/actionKind';
import {
  listDecidedActions,
  type DecidedAction,
} from './domain/decidedActions';
import { readTeamRuleLimits } from './platformPolicy';
import { previewRule, suggestRule } from './proposeRule';
import {
  listCoverableActions,
  loadDecisions,
  MAX_GATES,
  type RuleHistory,
} from './ruleHistory';
import { requestRule } from './ruleRequests';
import { loadPolicy } from './policies';
import { authorizePolicyRead, getRuleAcceptance } from './policyAccess';

/** A pipeline as a caller sees it. `history` is a text if no rule can be added, and says why. */
interface Access {
  history: RuleHistory | string;
  mayTake: boolean;
  /** Undefined until the gate has ended. */
  gate?: GateEvaluation;
  hasDecided: boolean;
}

interface PreparedOffer {
  offer: RuleOffer;
  rule: NewRule;
}

export const LOOKBACK_DAYS = 90;
/** Each kind can cost a replay. */
const MAX_KINDS = 5;

// Suggests team rules, previews the ones that people make, and adds them.

export async function getOffer(
  context: PolicyContext,
  ref: PipelineRef,
  gateId: GateId,
): Promise<{ isKnown: boolean; offer?: RuleOffer; actionIds?: string[] }> {
  const access = await loadAccess(context, ref, gateId);
  const { gate, history, mayTake, hasDecided } = access;
  if (!gate) return { isKnown: false };
  const mayPreview = typeof history !== 'string' && (mayTake || hasDecided);

  return {
    isKnown: true,
    offer: (await suggestAtGate(access))?.offer,
    actionIds: mayPreview ? await listCoverableActions(history, gate) : [],
  };
}

export async function previewOffer(
  context: PolicyContext,
  ref: PipelineRef,
  request: RuleRequest,
): Promise<RuleOffer> {
  const access = await loadAccess(context, ref, request);
  return (await previewAtGate(access, request)).offer;
}

export async function acceptOffer(
  context: PolicyContext,
  ref: PipelineRef,
  request: Omit<RuleRequest, 'actionId'> & { id: string; actionId?: string },
): Promise<{ request?: AskedApproval }> {
  const { id, actionId } = request;
  const access = await loadAccess(context, ref, request);
  const prepared = await (actionId === undefined
    ? suggestAtGate(access)
    : previewAtGate(access, { ...request, actionId }));
  if (prepared?.offer.problem) throw new InputError(prepared.offer.problem);
  if (prepared?.offer.id !== id)
    throw new ConflictError(
      'Newer decisions or a policy change have changed this rule. Check it again',
    );
  if (!access.mayTake)
    return {
      request: await requestRule(context, { ref, ...prepared }),
    };
  await addRule(context, ref, { rule: prepared.rule });
  return {};
}

export async function listSuggestions(
  context: PolicyContext,
  ref: PipelineRef,
): Promise<RuleSuggestions> {
  await authorizePolicyRead(context, ref);
  const { history, mayTake } = await loadAccess(context, ref);
  if (typeof history === 'string') return { kinds: [], reason: history };
  const decisions = await loadDecisions(history);
  const frequent = [...decisions.kinds.values()]
    .sort((a, b) => b.decided.length - a.decided.length)
    .slice(0, MAX_KINDS);
  const kinds: RuleSuggestions['kinds'] = [];
  for (const past of frequent) {
    const { name, currency } = past.kind;
    const kind = currency ? `${name}, ${currency}` : name;
    const entry = { kind, decided: past.decided.length };
    const found = await suggestRule(history, decisions, past);
    if ('reason' in found) kinds.push({ ...entry, ...found });
    else {
      const { gate, action } = found.example;
      const start = { ...gate, actionId: action.id };
      kinds.push({ ...entry, ...(mayTake && { action: start }) });
    }
  }
  return { kinds };
}

async function loadAccess(
  context: PolicyContext,
  ref: PipelineRef,
  gateId?: GateId,
): Promise<Access> {
  const { callers, gateEvaluations, policyChanges, rego } = context;
  const { policy: platform, clock, settings, autoApprovals } = context;
  const { credentials, signal } = context;
  const pipeline = await authorizePipelineRead(context, ref);
  const { store } = pipeline;
  const person = await callers.assertPerson(
    credentials,
    'Only users get rule suggestions',
  );
  const { readable } = await callers.resolve(credentials, {
    readable: agentWorkloadReadPermission,
  });
  const author = person.userEntityRef.toLowerCase();
  const hasDecided = (gate?: GateEvaluation) =>
    gate?.by.some(by => by.toLowerCase() === author) ?? false;
  const isReadable = (gate: GateEvaluation) =>
    hasDecided(gate) ||
    readable.includes(toGateResource({ ...ref, pipeline: ref.name }, gate));
  const [{ clusterUid }, key] = [store, toPipelineKey(ref)];
  const gate = gateId && (await gateEvaluations.get(clusterUid, key, gateId));
  const access = {
    gate: gate && isReadable(gate) ? gate : undefined,
    hasDecided: hasDecided(gate),
    mayTake: getRuleAcceptance(context, pipeline).includes(ref),
  };
  const { timeZone, unknownRequester } = settings;
  const now = clock.now();
  const [frame, saved, last] = await Promise.all([
    readTeamRuleLimits(platform, ref, { now, timeZone, signal }),
    loadPolicy(context, ref),
    policyChanges.getLatest(clusterUid, key),
  ]);
  if (!frame)
    return {
      ...access,
      history: "The platform doesn't allow auto-approval rules here.",
    };
  // Saving a new version would hide a problem with the current policy.
  if (saved.problem || saved.leftOvers?.some(({ isAsked }) => isAsked))
    return {
      ...access,
      history: "Resolve the problem with the pipeline's policy first.",
    };
  const today = toLocalDay(now, timeZone);
  const policy = { ...saved, name: getPolicyFileNames(ref.name).text };
  const rules = await rego.evaluateTeamRules(policy, {}, signal);
  const origins = Object.fromEntries(
    rules.flatMap(({ name, until = today }) => {
      const origin = findRuleOrigin(last, saved.text, name);
      return origin && until >= today ? [[name, origin]] : [];
    }),
  );
  const allowUnknownRequester = unknownRequester === 'allow';
  const first = addDays(today, -LOOKBACK_DAYS);
  const history: RuleHistory = {
    rego,
    signal,
    today,
    author,
    policy,
    rules,
    isReadable,
    paused: await autoApprovals.spotChecks.listPaused({
      clusterUid,
      ...key,
    }),
    team: { frame, origins, allowUnknownRequester },
    listUiApprovalIds: ids => gateEvaluations.listUiApprovalIds(ids),
    async *listGates() {
      const pages = gateEvaluations.listRecent(clusterUid, key, MAX_GATES);
      for await (const page of pages) {
        const recent = page.filter(
          ({ at }) => toLocalDay(at, timeZone) > first,
        );
        yield recent;
        if (recent.length < page.length) return;
      }
    },
  };
  return { ...access, history };
}

function isAt({ workflowUid, nodeId }: GateId, { gate }: DecidedAction) {
  return gate.workflowUid === workflowUid && gate.nodeId === nodeId;
}

/** Only for those who approved at the gate. */
async function suggestAtGate({
  gate,
  history,
  hasDecided,
  mayTake,
}: Access): Promise<PreparedOffer | undefined> {
  if (typeof history === 'string' || !hasDecided) return undefined;
  if (gate?.outcome !== 'Approved') return undefined;
  const keys = listDecidedActions(gate)
    .filter(({ isApproved }) => isApproved)
    .map(({ action }) => getActionKind(action).key);
  if (keys.length === 0) return undefined;
  const kindKeys = [...new Set(keys)].slice(0, MAX_KINDS);
  const decisions = await loadDecisions(history, kindKeys);
  for (const past of decisions.kinds.values()) {
    const own = past.decided.filter(one => isAt(gate, one));
    const found = await suggestRule(history, decisions, past, own);
    if ('reason' in found) continue;
    const actionId = found.example.action.id;
    return { rule: found.rule, offer: { ...found.offer, actionId, mayTake } };
  }
  return undefined;
}

async function previewAtGate(
  { gate, history, hasDecided, mayTake }: Access,
  { actionId, choices }: RuleRequest,
): Promise<PreparedOffer> {
  if (typeof history === 'string') throw new InputError(history);
  const isOwn = ({ action }: DecidedAction) => action.id === actionId;
  const { action } = (gate && listDecidedActions(gate).find(isOwn)) ?? {};
  if (!gate || !action)
    throw new NotFoundError(
      `People haven't decided an action ${actionId} at this gate`,
    );
  if (!hasDecided && !mayTake)
    throw new NotAllowedError(
      'Only people who decided this gate or may govern the pipeline can make a rule from it',
    );
  const kind = getActionKind(action);
  const { kinds } = await loadDecisions(history, [kind.key]);
  const { decided = [] } = kinds.get(kind.key) ?? {};
  const example = decided.find(one => isAt(gate, one) && isOwn(one));
  const past = { kind, decided, example };
  const { rule, offer } = await previewRule(history, past, choices);
  return { rule, offer: { ...offer, actionId, mayTake } };
}
