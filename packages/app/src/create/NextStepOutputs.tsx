import { Link } from 'react-router-dom';
import type { ScaffolderTaskOutput } from '@backstage/plugin-scaffolder-react';
import { DefaultTemplateOutputs } from '@backstage/plugin-scaffolder-react/alpha';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles(theme => ({
  next: {
    marginBottom: theme.spacing(2),
    textAlign: 'center',
    // Backstage makes Start Over the primary button, and has no option for that.
    '& ~ * [data-testid=start-over-button]:enabled': {
      color: theme.palette.primary.main,
      background: 'none',
      boxShadow: 'none',
    },
  },
}));

/** A task's outputs, with the first link as the page's primary button. */
export const NextStepOutputs = ({
  output,
}: {
  output?: ScaffolderTaskOutput;
}) => {
  const classes = useStyles();
  const [next, ...links] = output?.links ?? [];
  if (!next?.url) return <DefaultTemplateOutputs output={output} />;
  return (
    <>
      <div className={classes.next}>
        <Button
          component={Link}
          role="link"
          to={next.url}
          variant="contained"
          color="primary"
          size="large"
        >
          {next.title}
        </Button>
      </div>
      <DefaultTemplateOutputs output={{ ...output, links }} />
    </>
  );
};
