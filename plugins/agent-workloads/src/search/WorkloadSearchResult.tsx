import type { ReactNode } from 'react';
import { Link } from '@backstage/core-components';
import type {
  IndexableDocument,
  ResultHighlight,
} from '@backstage/plugin-search-common';
import { HighlightedSearchResultText } from '@backstage/plugin-search-react';
import ListItemIcon from '@material-ui/core/ListItemIcon';
import { makeStyles } from '@material-ui/core/styles';
import { WORKLOAD_STATES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { StateLabel } from '../shared/components/PhaseLabel';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { useText } from '../shared/hooks/useText';

/** A workload in the search index. */
export type WorkloadDocument = IndexableDocument & {
  cluster: string;
  namespace: string;
  state: string;
  pipeline: string;
  owner: string;
};

export type WorkloadSearchResultProps = {
  icon?: ReactNode;
  result?: IndexableDocument;
  highlight?: ResultHighlight;
  rank?: number;
};

const useStyles = makeStyles(theme => ({
  item: { display: 'flex', width: '100%', padding: theme.spacing(1, 0) },
  words: { flex: 1, minWidth: 0 },
  title: {
    ...theme.typography.h6,
    display: '-webkit-box',
    overflow: 'hidden',
    WebkitBoxOrient: 'vertical',
    WebkitLineClamp: 2,
    overflowWrap: 'anywhere',
  },
  quiet: { color: theme.palette.text.secondary, fontSize: '0.8125rem' },
}));

/** A workload in search results. */
export const WorkloadSearchResult = (props: WorkloadSearchResultProps) => {
  const { result } = props;
  return result ? (
    <AccessibleTheme>
      <Item {...props} result={asWorkload(result)} />
    </AccessibleTheme>
  ) : null;
};

function Item(props: WorkloadSearchResultProps & { result: WorkloadDocument }) {
  const { icon, result, highlight } = props;
  const t = useText();
  const classes = useStyles();
  const { cluster, namespace, pipeline, owner } = result;
  const state = WORKLOAD_STATES.find(each => each === result.state);
  return (
    <div className={classes.item}>
      {icon && <ListItemIcon>{icon}</ListItemIcon>}
      <div className={classes.words}>
        {/* The index has the id as its title, and the workload's title as its text. */}
        <Link noTrack to={result.location} className={classes.title}>
          <HighlightedText
            field="text"
            text={result.text}
            highlight={highlight}
          />
        </Link>
        {namespace && (
          <div className={classes.quiet}>
            {state && <StateLabel run={{ ...result, state }} />}{' '}
            <HighlightedText
              field="title"
              text={result.title}
              highlight={highlight}
            />
            {' · '}
            {t('search.where', { pipeline, namespace, cluster })}
            {owner && ` · ${owner}`}
          </div>
        )}
      </div>
    </div>
  );
}

/** Text with highlighted search terms. */
function HighlightedText(props: {
  field: string;
  text: string;
  highlight?: ResultHighlight;
}) {
  const { field, text, highlight } = props;
  const marked = highlight?.fields[field];
  return highlight && marked ? (
    <HighlightedSearchResultText
      text={marked}
      preTag={highlight.preTag}
      postTag={highlight.postTag}
    />
  ) : (
    <>{text}</>
  );
}

/** Documents of an older index may lack fields. */
function asWorkload(document: IndexableDocument): WorkloadDocument {
  return {
    cluster: '',
    namespace: '',
    state: '',
    pipeline: '',
    owner: '',
    ...document,
  };
}
