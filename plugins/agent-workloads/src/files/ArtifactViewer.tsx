import Dialog from '@material-ui/core/Dialog';
import DialogActions from '@material-ui/core/DialogActions';
import DialogContent from '@material-ui/core/DialogContent';
import DialogTitle from '@material-ui/core/DialogTitle';
import Button from '@material-ui/core/Button';
import { type Artifact, getArtifactTitle } from './artifacts';
import { DownloadButton } from './DownloadButton';
import { StoredFile } from './StoredFile';
import { useText } from '../shared/hooks/useText';

type Props = {
  artifact: Artifact;
  artifacts: readonly Artifact[];
};

/** Shows a stored file in a dialog. */
export const ArtifactViewer = (props: Props & { onClose(): void }) => {
  const { artifact, onClose } = props;
  const t = useText();
  return (
    <Dialog
      open
      fullWidth
      maxWidth="lg"
      onClose={onClose}
      aria-labelledby="artifact-title"
    >
      <DialogTitle id="artifact-title">
        {getArtifactTitle(artifact)}
      </DialogTitle>
      <DialogContent dividers tabIndex={0}>
        <StoredFile {...props} />
      </DialogContent>
      <DialogActions>
        <DownloadButton artifact={artifact} />
        <Button color="primary" onClick={onClose}>
          {t('workload.artifacts.close')}
        </Button>
      </DialogActions>
    </Dialog>
  );
};
