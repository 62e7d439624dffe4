import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { useText } from '../shared/hooks/useText';
import { ArtifactImage } from './ArtifactImage';
import { useReportFile } from './useReportFile';

const useStyles = makeStyles(theme => ({
  picture: {
    maxWidth: '100%',
    maxHeight: 420,
    objectFit: 'cover',
    objectPosition: 'top',
    border: `1px solid ${theme.palette.divider}`,
    borderRadius: theme.shape.borderRadius,
  },
}));

/**
 * A stored picture in a report, or its text and why it is not shown. A request for an external picture would reveal
 * that somebody reads the report.
 */
export const ReportImage = (props: { src?: string; alt?: string }) => {
  const { src = '', alt = '' } = props;
  const t = useText();
  const classes = useStyles();
  const stored = useReportFile(src);
  const name = { alt: alt || src };
  if (!stored) return <>{t('workload.artifacts.imageElsewhere', name)}</>;
  return stored.file.view === 'image' ? (
    <ArtifactImage
      artifact={stored.file}
      alt={alt}
      className={classes.picture}
    />
  ) : (
    <Link to={stored.page} target="_blank">
      {t('workload.artifacts.imageUnsafe', name)}
    </Link>
  );
};
