import { Link } from '@backstage/core-components';
import { useText } from '../hooks/useText';

/** A link to Argo's UI. Renders nothing without a web address. */
export const ArgoLink = ({
  url = '',
  isDeleted,
}: {
  url?: string;
  /** Argo then has the run only if its archive is enabled. */
  isDeleted?: boolean;
}) => {
  const t = useText();
  return /^https?:\/\//i.test(url) ? (
    <Link to={url} underline="always" noTrack>
      {t(isDeleted ? 'common.findInArgoArchive' : 'common.openInArgo')}
    </Link>
  ) : null;
};
