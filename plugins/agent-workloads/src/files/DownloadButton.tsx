import Button from '@material-ui/core/Button';
import { useDownload } from './useDownload';
import { type Artifact, getFileName } from './artifacts';
import { useText } from '../shared/hooks/useText';

export const DownloadButton = (props: { artifact: Artifact }) => {
  const t = useText();
  const name = getFileName(props.artifact);
  const { isBusy, download } = useDownload(
    props.artifact.fileName ?? name,
    api => api.readArtifact(props.artifact),
  );
  return (
    <Button
      size="small"
      disabled={isBusy}
      aria-label={t('workload.artifacts.downloadNamed', { file: name })}
      onClick={download}
    >
      {t('workload.artifacts.download')}
    </Button>
  );
};
