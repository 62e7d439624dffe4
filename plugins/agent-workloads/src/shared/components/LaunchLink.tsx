import { useId } from 'react';
import Button from '@material-ui/core/Button';
import { useHasNoPipelines } from '../hooks/useHasNoPipelines';
import { useMayLaunch } from '../hooks/useMayLaunch';
import { ButtonLink } from './ButtonLink';
import { useText } from '../hooks/useText';
import { ButtonRow } from './ButtonRow';
import { Muted } from './Muted';
import { RefText } from './RefText';
import { useListedEnvironment } from '../hooks/useEnvironments';

/** A link to the launch page, or the reason why the user can't launch. Nothing if there are no pipelines. */
export const LaunchLink = (props: {
  to: string;
  /** Where the user wants to launch. Default: anywhere. */
  environmentRef?: { cluster: string; namespace: string };
}) => {
  const { to, environmentRef } = props;
  const t = useText();
  const reason = useId();
  const mayLaunch = useMayLaunch(environmentRef);
  const refusal = useListedEnvironment(environmentRef)?.launchRefusal;
  if (useHasNoPipelines()) return null;
  if (mayLaunch) {
    return (
      <ButtonLink to={to} variant="contained" color="primary">
        {t('list.launch')}
      </ButtonLink>
    );
  }
  return (
    <ButtonRow>
      <Muted id={reason}>
        <RefText text={refusal ?? t('launch.refused.short')} />
      </Muted>
      <Button disabled variant="contained" aria-describedby={reason}>
        {t('list.launch')}
      </Button>
    </ButtonRow>
  );
};
