import type { TeamFrame } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  finalVerdict,
  type FinalVerdict,
} from '../../core/domain/gate/finalVerdict';
import { withPasses, type Spent } from '../../core/domain/rules/dailyLimits';
import { dayIn } from '../../core/domain/rules/days';
import type { Origins } from '../../core/domain/rules/origins';
import type { OwnVerdict } from '../../core/domain/rules/overrule';
import { regoRules, type RegoRule } from '../../core/domain/rules/regoRules';
import { TEAM_RULES, type Pass } from '../../core/domain/rules/teamRule';
import type { GateCase } from '../../core/policy/GateCases';
import { readAnswer, readTeamRules } from '../../core/policy/readAnswer';
import type { PolicyText, RegoEngine } from '../../core/policy/RegoEngine';

/** What team rules need besides their text. */
export interface TeamFacts {
  /** Today's, because past gates can be older than it. */
  frame: TeamFrame;
  origins: Origins;
  trustsUnknown: boolean;
}

/** A past gate with another policy of the pipeline. */
export interface JudgedCase {
  one: GateCase;
  own: OwnVerdict;
  joined: FinalVerdict;
  passes: Pass[];
}

/** Actions in one call of the engine. */
const MAX_ACTIONS = 2_000;

/** Before every gate. */
const ALWAYS = new Date(0).toISOString();

/** One call of the engine judges many inputs, because each call starts a new program. */
const RUNNER: PolicyText = {
  name: 'replay.rego',
  text: `package agent_workloads.replay

answers := [[decisions, rules] |
	some one in input
	decisions := [found | found := data.agent_workloads.gate.decision with input as one]
	rules := [found | found := data.agent_workloads.gate.${TEAM_RULES} with input as one]
]`,
};

/** Judges past gates as if the pipeline had always had this policy. The platform's verdicts stay as they were. */
export async function* judgeAgain(
  rego: RegoEngine,
  policy: PolicyText,
  pages: AsyncIterable<readonly GateCase[]> | Iterable<readonly GateCase[]>,
  {
    signal,
    team,
    spent: before = new Map(),
  }: {
    signal: AbortSignal;
    team?: TeamFacts;
    /** At the start of each day. */
    spent?: Spent;
  },
): AsyncGenerator<JudgedCase, undefined> {
  const query = 'data.agent_workloads.replay.answers';
  const written = regoRules(policy.text);
  const byDay = new Map<string, Spent>();
  for await (const page of pages)
    for (const cases of smallParts(page)) {
      const inputs = cases.map(({ input }) => input);
      const answers = await rego.query([policy, RUNNER], query, inputs, signal);
      for (const [place, one] of cases.entries()) {
        const own = ownVerdictIn(itemOf(answers, place), written, team);
        const day = team ? dayIn(one.at, one.input.now.timeZone) : '';
        const spent = byDay.get(day) ?? before;
        const judged = finalVerdict({
          ...{ own, spent, input: one.input, openedAt: one.openedAt },
          platform: { ...one.platform, teamsMayOverrule: team?.frame },
          forPeople: one.forPeople ?? [],
          trustsUnknown: team?.trustsUnknown ?? false,
        });
        byDay.set(day, withPasses(spent, judged.passes));
        yield { one, own, ...judged };
      }
    }
}

function itemOf(list: unknown, place: number): unknown {
  return Array.isArray(list) ? list[place] : undefined;
}

function ownVerdictIn(
  answer: unknown,
  written: readonly RegoRule[],
  team?: TeamFacts,
): OwnVerdict {
  const rules = readTeamRules(itemOf(itemOf(answer, 1), 0)).map(rule => {
    const { people, since } = team?.origins[rule.name] ?? {};
    return {
      ...rule,
      title: written.find(({ teamRule }) => teamRule === rule.name)?.title,
      ...(people && since && { origin: { people, since: ALWAYS } }),
    };
  });
  return { ...readAnswer(itemOf(itemOf(answer, 0), 0)), rules };
}

/** The engine limits the size of its answer, and that depends on the number of actions. */
function smallParts(cases: readonly GateCase[]): GateCase[][] {
  const parts: GateCase[][] = [];
  let room = 0;
  for (const gateCase of cases) {
    const size = 1 + gateCase.input.actions.length;
    if (room < size) {
      parts.push([]);
      room = MAX_ACTIONS;
    }
    parts.at(-1)?.push(gateCase);
    room -= size;
  }
  return parts;
}
