import { lazy, Suspense } from 'react';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import { useText } from '../shared/hooks/useText';
import { type StopTarget, useActiveStops, useStops } from './useStops';

// Stops are rare, so pages load this only when there is one.
const StopNotice = lazy(() =>
  import('./StopNotice').then(module => ({ default: module.StopNotice })),
);

/** The emergency stops in force for a target. Lists have no target, and show all. */
export const StopBanner = ({ target }: { target?: StopTarget }) => {
  const t = useText();
  const problems = useStops().data?.problems ?? [];
  return (
    <Suspense fallback={null}>
      {problems.length > 0 && (
        <Alert
          severity="error"
          style={{ marginBottom: 16, overflowWrap: 'anywhere' }}
        >
          <AlertTitle>{t('stop.unreadable')}</AlertTitle>
          {problems.map(problem => (
            <div key={problem}>{problem}</div>
          ))}
        </Alert>
      )}
      {useActiveStops(target).map(stop => (
        <StopNotice key={stop.id} stop={stop} />
      ))}
    </Suspense>
  );
};
