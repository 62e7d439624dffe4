import { Notice } from '../shared/components/Notice';
import { type Artifact, getFileName } from './artifacts';
import type { ReactNode } from 'react';
import Skeleton from '@material-ui/lab/Skeleton';
import { useArtifactText } from './useStoredFile';
import { DownloadButton } from './DownloadButton';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { useText } from '../shared/hooks/useText';

/** Loads a stored text. Offers a download if it is too large for a page, or in another encoding. */
export const StoredText = (props: {
  artifact: Artifact;
  /** Title of the error message. */
  errorTitle: string;
  children(text: string): ReactNode;
}) => {
  const { artifact, errorTitle, children } = props;
  const t = useText();
  const { data, error, refetch } = useArtifactText(artifact);
  if (error) {
    return <ErrorAlert title={errorTitle} error={error} onRetry={refetch} />;
  }
  if (data === undefined) {
    return <Skeleton variant="rect" height={280} />;
  }
  if (data === null) {
    return (
      <Notice severity="info" action={<DownloadButton artifact={artifact} />}>
        {t('workload.artifacts.tooBig')}
      </Notice>
    );
  }
  if ('problem' in data) {
    return (
      <Notice
        severity="warning"
        action={<DownloadButton artifact={artifact} />}
      >
        {t('workload.artifacts.notUtf8', { file: getFileName(artifact) })}
      </Notice>
    );
  }
  return <>{children(data.text)}</>;
};
