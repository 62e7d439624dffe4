import type {
  PipelineRules,
  TeamRule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatSums } from '../shared/format/formatSums';
import { resolveLocale } from '../shared/format/time';
import type { Text } from '../shared/hooks/useText';

export type Rule = PipelineRules['rules'][number];

/** The rule in its own words. One that has no title and has never given a reason has only its codes. */
export function formatRule(t: Text, rule: Rule): string {
  const { title, message, wouldPass, codes } = rule;
  // The title of a team's own rule rarely has its limit, and the reason does.
  if (title && message && rule.source === 'pipeline')
    return t('policy.rules.withReason', {
      title: title.replace(/\.$/, ''),
      message,
    });
  if (title) return title;
  if (!message) return t('policy.rules.noWords', { codes: codes.join(', ') });
  return wouldPass
    ? `${message} ${t('policy.rules.wouldPass', { text: wouldPass })}`
    : message;
}

/** E.g. "500.00 EUR and 20 actions". Empty if there is no limit. */
export function formatLimits(
  t: Text,
  {
    amountPerDay,
    actionsPerDay,
  }: Pick<TeamRule, 'amountPerDay' | 'actionsPerDay'>,
): string {
  const amounts = amountPerDay.map(money => formatSums(t, [money]));
  const actions =
    actionsPerDay === undefined
      ? []
      : [t('policy.rules.actions', { count: actionsPerDay })];
  return [...amounts, ...actions].join(t('policy.rules.and'));
}

/** E.g. "4 actions, 137.50 EUR". */
export function formatApproved(
  t: Text,
  { actions, sums }: TeamRule['week'],
): string {
  return [t('policy.rules.actions', { count: actions }), formatSums(t, sums)]
    .filter(Boolean)
    .join(', ');
}

export function formatRate(rate: number): string {
  return `${Number((rate * 100).toFixed(1))}%`;
}

export function formatSpotChecks(t: Text, { spotChecks }: TeamRule): string {
  if (!spotChecks) return t('policy.team.neverChecked');
  const { gates: count, rejected, acceptedRate } = spotChecks;
  if (count === 0) return t('policy.team.notChecked');
  const actions = t('policy.rules.actions', { count: spotChecks.actions });
  const rate = formatRate(acceptedRate);
  return t('policy.team.spotChecks', { count, rejected, actions, rate });
}

/** E.g. "26 March 2027". It is a day of the portal, so the time zone of the browser must not move it. */
export function formatDay(t: Text, day: string): string {
  const date = new Date(`${day}T00:00:00Z`);
  if (Number.isNaN(date.getTime())) return day;
  const locale = resolveLocale(t('common.locale'), navigator.languages);
  return date.toLocaleDateString(locale, {
    dateStyle: 'long',
    timeZone: 'UTC',
  });
}
