import { CodeSnippet } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles(theme => ({
  // The highlighter sets inline colours. Its strings have too little contrast. These selectors find a colour by one of
  // its numbers, e.g. 145 in rgb(33, 145, 97), because a comma would end the selector.
  snippet: {
    '& span[style*=" 145"], & span[style*=" 160"]': {
      color: '#17703a !important',
    },
    '& span[style*=" 136"]': { color: '#f0a3a3 !important' },
    '& pre': { margin: 0, borderRadius: theme.shape.borderRadius },
  },
}));

/** YAML with syntax colours and a copy button. */
export const YamlSnippet = ({ text }: { text: string }) => {
  const classes = useStyles();
  return (
    <div className={classes.snippet}>
      <CodeSnippet
        text={text}
        language="yaml"
        showCopyCodeButton
        wrapLongLines
      />
    </div>
  );
};
