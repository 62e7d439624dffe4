import { useText } from '../../shared/hooks/useText';
import { type EvaluatedAction, needsPermissions } from '../proposal/proposal';
import { formatTotal } from './formatSelection';

const MAX_NAMED = 3;

/** What the Approve button can't say, e.g. "Total 214.00 EUR · 1 can’t be undone · 3 excluded". */
export const SelectionEffect = (props: {
  /** How many actions there are to decide on. */
  proposed: number;
  /** The actions that run. */
  selected: readonly EvaluatedAction[];
  changed: number;
}) => {
  const { proposed, selected, changed } = props;
  const t = useText();
  const counts = {
    destructive: selected.filter(({ destructive }) => destructive).length,
    excluded: proposed - selected.length,
    changed,
  };
  const facts = [
    formatTotal(t, selected),
    ...(['destructive', 'excluded', 'changed'] as const)
      .filter(what => counts[what] > 0)
      .map(what => t(`gate.count.${what}`, { number: String(counts[what]) })),
  ].filter(Boolean);
  // Backstage's titles, because the agent's own can say anything.
  const names = [
    ...new Set(
      selected.filter(needsPermissions).map(({ portal }) => portal?.title),
    ),
  ].map(title => `“${title}”`);
  const named = names.slice(0, MAX_NAMED).join(', ');
  return (
    <div role="status">
      {facts.length > 0 && <p>{facts.join(' · ')}</p>}
      {names.length > 0 && (
        <p>
          {t('gate.portal.yourPermissions', {
            count: names.length,
            names: names.length > MAX_NAMED ? `${named}, …` : named,
          })}
        </p>
      )}
    </div>
  );
};
