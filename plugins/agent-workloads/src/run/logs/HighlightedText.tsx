import { showDirectionControls } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { makeStyles } from '@material-ui/core/styles';
import { toneColor, toneTint } from '../../shared/theme/toneColors';
import { splitAtMatches } from './logRecord';

const useStyles = makeStyles(theme => ({
  found: {
    color: toneColor(theme, 'waiting'),
    backgroundColor: toneTint(theme, 'waiting'),
    fontWeight: 600,
  },
}));

/** A text in which the matches of a search are marked. */
export const HighlightedText = (props: { text: string; search: string }) => {
  const classes = useStyles();
  return (
    <>
      {splitAtMatches(props.text, props.search).map((part, index) =>
        index % 2 === 1 ? (
          <mark key={index} className={classes.found}>
            {showDirectionControls(part)}
          </mark>
        ) : (
          showDirectionControls(part)
        ),
      )}
    </>
  );
};
