import Accordion from '@material-ui/core/Accordion';
import AccordionDetails from '@material-ui/core/AccordionDetails';
import AccordionSummary from '@material-ui/core/AccordionSummary';
import { makeStyles } from '@material-ui/core/styles';
import ExpandMoreIcon from '@material-ui/icons/ExpandMore';
import {
  type Artifact,
  getArtifactKey,
  getArtifactTitle,
} from '../../files/artifacts';
import { StoredFile } from '../../files/StoredFile';

const useStyles = makeStyles(theme => ({
  file: {
    background: 'transparent',
    border: `1px solid ${theme.palette.divider}`,
    borderRadius: theme.shape.borderRadius,
    boxShadow: 'none',
    '&&': { margin: 0 },
    '&::before': { display: 'none' },
  },
  name: {
    padding: theme.spacing(0.75, 1.5),
    background: theme.palette.action.hover,
    overflowWrap: 'anywhere',
    '&&': { minHeight: 0 },
  },
  tight: { '&&': { margin: 0, padding: 0 } },
  content: {
    display: 'block',
    padding: theme.spacing(1.5),
    overflowX: 'auto',
    '& article > :first-child': { marginTop: 0 },
    '& article > :last-child': { marginBottom: 0 },
  },
}));

/** The files that were written for the approvers. The first one is open, and so are those that nobody can read. */
export const EvidenceFiles = (props: {
  files: readonly Artifact[];
  artifacts: readonly Artifact[];
  /** Then plain text starts folded, because a long log would push the diff out of sight. */
  isAboveDiff: boolean;
  /** The output of failed checks, which is open. */
  failed: readonly string[];
}) => {
  const { files, artifacts } = props;
  const classes = useStyles();
  const hasFailed = ({ file = '' }: Artifact) => props.failed.includes(file);
  const [only] = files;
  const isFirstOpen = !(props.isAboveDiff && only?.view === 'text');
  if (only && files.length === 1 && isFirstOpen)
    return (
      <div className={classes.file}>
        <div className={classes.name}>{getArtifactTitle(only)}</div>
        <div className={classes.content}>
          <StoredFile artifact={only} artifacts={artifacts} />
        </div>
      </div>
    );
  return (
    <>
      {files.map((file, index) => (
        <Accordion
          square
          // The proposal can load after the files.
          key={`${getArtifactKey(file)} ${hasFailed(file)}`}
          className={classes.file}
          defaultExpanded={
            (index === 0 && isFirstOpen) ||
            hasFailed(file) ||
            file.problem !== undefined
          }
          TransitionProps={{ unmountOnExit: true }}
        >
          <AccordionSummary
            className={classes.name}
            classes={{ content: classes.tight, expandIcon: classes.tight }}
            expandIcon={<ExpandMoreIcon />}
          >
            {getArtifactTitle(file)}
          </AccordionSummary>
          <AccordionDetails className={classes.content}>
            <StoredFile artifact={file} artifacts={artifacts} />
          </AccordionDetails>
        </Accordion>
      ))}
    </>
  );
};
