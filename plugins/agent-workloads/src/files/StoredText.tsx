import { Notice } from '../shared/components/Notice';
import type { Artifact } from './artifacts';
import type { ReactNode } from 'react';
import Skeleton from '@material-ui/lab/Skeleton';
import { useArtifactText } from './useStoredFile';
import { DownloadButton } from './DownloadButton';
import { Failure } from '../shared/components/Failure';
import { useText } from '../shared/hooks/useText';

/** Loads a stored text. Offers a download if the text is too large for a page. */
export const StoredText = (props: {
  artifact: Artifact;
  /** Title of the error message. */
  failed: string;
  children(text: string): ReactNode;
}) => {
  const { artifact, failed, children } = props;
  const t = useText();
  const { data, error, refetch } = useArtifactText(artifact);
  if (error) {
    return <Failure title={failed} error={error} onRetry={refetch} />;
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
  const { text, encoding, guessed } = data;
  return (
    <>
      {guessed && (
        <Notice severity="warning">
          {t('workload.artifacts.guessed', { encoding })}
        </Notice>
      )}
      {children(text)}
    </>
  );
};
