import { ErrorAlert } from '../../shared/components/ErrorAlert';
import { useText } from '../../shared/hooks/useText';
import { useFocusOnMount } from './useFocusOnMount';

/** Says why the user's decision was not saved. */
export const DecisionError = ({ error }: { error: Error }) => {
  const t = useText();
  const alert = useFocusOnMount<HTMLDivElement>();
  return (
    <ErrorAlert
      ref={alert}
      tabIndex={-1}
      title={t('gate.decide.failed')}
      error={error}
    />
  );
};
