import { useEffect, useRef } from 'react';
import { Link } from 'react-router-dom';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import { Muted } from '../../../shared/components/Muted';
import { Section } from '../../../shared/components/Section';
import { useLinks } from '../../../shared/hooks/useLinks';
import { useText } from '../../../shared/hooks/useText';
import type { AttemptProps } from '../../AttemptProps';
import { HighlightedText } from '../HighlightedText';
import { SEARCH_LIMITS, type WideSearch } from './searchLogs';
import { useLogSearch } from './useLogSearch';
import { RefText } from '../../../shared/components/RefText';

const useStyles = makeStyles(theme => ({
  status: { padding: theme.spacing(0.5, 2, 1.5) },
  log: {
    padding: theme.spacing(1, 2),
    borderTop: `1px solid ${theme.palette.divider}`,
    overflowWrap: 'anywhere',
  },
  title: { fontSize: '0.875rem', fontWeight: 600, margin: 0 },
  line: {
    display: '-webkit-box',
    WebkitBoxOrient: 'vertical',
    WebkitLineClamp: 2,
    overflow: 'hidden',
    lineHeight: '24px',
    fontSize: '0.8125rem',
    '&:hover': { textDecoration: 'underline' },
  },
}));

/** The lines that a search through several logs found. Each leads to its place in its log. */
export const LogMatches = (
  props: AttemptProps & {
    search: WideSearch;
    maxHeight: string;
    onJump(): void;
    onClose(): void;
  },
) => {
  const { workload, attempt, search } = props;
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [search]);
  const { logs, searched, isDone, limit } = useLogSearch(props, search);
  const unread = logs.filter(({ problem }) => problem !== undefined).length;
  const status = [
    t('workload.search.found', {
      count: logs.reduce((sum, { matches }) => sum + matches.length, 0),
      searched: String(searched),
      total: String(search.logs.length),
    }),
    !isDone && t('workload.logs.loading'),
    search.isLive && t('workload.search.live'),
    unread > 0 && t('workload.search.unread', { count: unread }),
    limit &&
      t(`workload.search.limit.${limit}`, {
        number: SEARCH_LIMITS[limit].toLocaleString(t('common.locale')),
      }),
  ];
  return (
    <Section
      title={t('workload.search.title', { text: search.text })}
      headingRef={heading}
      flush
      aside={
        <Button size="small" color="primary" onClick={props.onClose}>
          {t('workload.search.close')}
        </Button>
      }
    >
      <Muted
        as="div"
        role="status"
        aria-busy={!isDone}
        className={classes.status}
      >
        {status.filter(Boolean).join(' ')}
      </Muted>
      <div style={{ maxHeight: props.maxHeight, overflow: 'auto' }}>
        {[...logs]
          .sort((a, b) => Number(!a.matches.length) - Number(!b.matches.length))
          .map(({ log, matches, problem }) => {
            const { stepId: node, tryId, container } = log;
            const query = { attempt, node, try: tryId, container };
            return (
              <div
                key={`${node} ${tryId} ${container}`}
                className={classes.log}
              >
                <Typography component="h3" className={classes.title}>
                  {log.title}
                </Typography>
                {matches.map(({ line, excerpt }) => (
                  <Link
                    key={line}
                    to={links.tab(workload, 'overview', { ...query, line })}
                    className={classes.line}
                    title={excerpt}
                    onClick={props.onJump}
                  >
                    <Muted>{line}</Muted>{' '}
                    <HighlightedText text={excerpt} search={search.text} />
                  </Link>
                ))}
                {problem && (
                  <Muted as="div">
                    <RefText text={problem} />
                  </Muted>
                )}
              </div>
            );
          })}
      </div>
    </Section>
  );
};
