import { Failure } from '../../shared/components/Failure';
import { useText } from '../../shared/hooks/useText';
import { useFocusOnMount } from './useFocusOnMount';

/** Says why the user's decision was not saved. */
export const NotSaved = ({ error }: { error: Error }) => {
  const t = useText();
  const alert = useFocusOnMount<HTMLDivElement>();
  return (
    <Failure
      ref={alert}
      tabIndex={-1}
      title={t('gate.decide.failed')}
      error={error}
    />
  );
};
