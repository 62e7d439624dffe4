import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import type { EvaluatedAction } from './proposal';

/** Explains the actions that a template runs whatever is selected. */
export const RequiredActionsNote = (props: {
  actions: readonly EvaluatedAction[];
  canSelect: boolean;
  className: string;
}) => {
  const { actions, canSelect, className } = props;
  const t = useText();
  const required = actions.filter(({ isRequired }) => isRequired);
  const denied = required.find(({ verdict }) => verdict === 'deny');
  if (denied)
    return (
      <Notice severity="warning" className={className}>
        {t('gate.proposal.required.denied', { title: denied.title })}
      </Notice>
    );
  // A request's only action has no checkbox anyway.
  const lacksControls = required.some(
    ({ schema }) => schema || actions.length > 1,
  );
  if (!canSelect || !lacksControls) return null;
  return (
    <p className={className}>
      <Muted>
        {required.length === actions.length
          ? t('gate.proposal.required.all', { count: required.length })
          : t('gate.proposal.required.some')}
      </Muted>
    </p>
  );
};
