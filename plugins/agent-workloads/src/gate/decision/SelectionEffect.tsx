import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { sayTotal } from './saySelection';
import { useText } from '../../shared/hooks/useText';

/** Says what an approval does, e.g. "Runs 9 actions. Total 214.00 EUR. 3 are excluded. 1 is changed." */
export const SelectionEffect = (props: {
  proposed: readonly ProposedAction[];
  /** The actions that run. */
  selected: readonly ProposedAction[];
  changed: number;
}) => {
  const { proposed, selected, changed } = props;
  const t = useText();
  const excluded = proposed.length - selected.length;
  const own = selected.filter(({ use }) => use !== undefined).length;
  return (
    <>
      {t('gate.decide.run', { count: selected.length })} {sayTotal(t, selected)}{' '}
      {excluded > 0 && t('gate.decide.excluded', { count: excluded })}{' '}
      {changed > 0 && t('gate.decide.changed', { count: changed })}{' '}
      {own > 0 && t('gate.portal.yourRights', { count: own })}
    </>
  );
};
