import Accordion from '@material-ui/core/Accordion';
import AccordionDetails from '@material-ui/core/AccordionDetails';
import AccordionSummary from '@material-ui/core/AccordionSummary';
import { makeStyles } from '@material-ui/core/styles';
import ExpandMoreIcon from '@material-ui/icons/ExpandMore';
import {
  type Artifact,
  artifactKey,
  artifactTitle,
} from '../../files/artifacts';
import { StoredFile } from '../../files/StoredFile';

const useStyles = makeStyles(theme => ({
  root: { marginBottom: theme.spacing(2) },
  file: {
    background: 'transparent',
    border: `1px solid ${theme.palette.divider}`,
    boxShadow: 'none',
    '&::before': { display: 'none' },
  },
  name: { fontWeight: 600, overflowWrap: 'anywhere' },
  content: { display: 'block', overflowX: 'auto' },
}));

/** The files that an agent wrote for the people at its gate. The first one is open, and those that nobody can read say why. */
export const EvidenceFiles = (props: {
  files: readonly Artifact[];
  artifacts: readonly Artifact[];
}) => {
  const { files, ...shared } = props;
  const classes = useStyles();
  return (
    <div className={classes.root}>
      {files.map((file, index) => (
        <Accordion
          key={artifactKey(file)}
          className={classes.file}
          defaultExpanded={index === 0 || file.problem !== undefined}
          TransitionProps={{ unmountOnExit: true }}
        >
          <AccordionSummary expandIcon={<ExpandMoreIcon />}>
            <span className={classes.name}>{artifactTitle(file)}</span>
          </AccordionSummary>
          <AccordionDetails className={classes.content}>
            <StoredFile artifact={file} {...shared} />
          </AccordionDetails>
        </Accordion>
      ))}
    </div>
  );
};
