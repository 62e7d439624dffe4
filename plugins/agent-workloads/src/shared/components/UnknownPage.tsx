import { useLinks } from '../hooks/useLinks';
import { useText } from '../hooks/useText';
import { ButtonLink } from './ButtonLink';
import { EmptyState } from './EmptyState';

/** Backstage's own 404 page doesn't cover paths below a plugin. */
export const UnknownPage = () => {
  const t = useText();
  return (
    <EmptyState
      title={t('common.unknownPage')}
      text={t('common.unknownPageText')}
      action={
        <ButtonLink
          to={useLinks().workloads()}
          variant="contained"
          color="primary"
        >
          {t('launch.back')}
        </ButtonLink>
      }
    />
  );
};
