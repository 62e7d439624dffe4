import { useEffect } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { type Artifact, getArtifactKey } from './artifacts';
import { DownloadButton } from './DownloadButton';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  // Markdown puts pictures into paragraphs, which can't hold a `div`.
  root: {
    '&, & > span': { display: 'block' },
    padding: theme.spacing(1),
    minHeight: 124,
    fontSize: '0.75rem',
    overflowWrap: 'anywhere',
    color: theme.palette.text.primary,
    background: theme.palette.background.paper,
  },
}));

/** Called once when an image goes missing, and once when it is back. */
export type OnMissing = (artifactKey: string, missing: boolean) => void;

/** Replaces a missing image. Says why it is missing and what to do. */
export const MissingImage = (props: {
  artifact: Artifact;
  alt: string;
  reason: string;
  /** Without it, the component offers a download. */
  onRetry?(): void;
  onMissing?: OnMissing;
}) => {
  const { artifact, alt, reason, onRetry, onMissing } = props;
  const t = useText();
  const classes = useStyles();
  const key = getArtifactKey(artifact);
  useEffect(() => {
    onMissing?.(key, true);
    return () => onMissing?.(key, false);
  }, [key, onMissing]);
  return (
    <span className={classes.root}>
      {alt && `${alt}: `}
      <strong>{t('workload.artifacts.imageMissing')}</strong>
      <span>{reason}</span>
      {onRetry ? (
        <Button size="small" onClick={onRetry}>
          {t('common.retry')}
        </Button>
      ) : (
        <DownloadButton artifact={artifact} />
      )}
    </span>
  );
};
