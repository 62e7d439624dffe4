import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { ButtonRow } from '../shared/components/ButtonRow';
import { CommandSnippet } from '../shared/components/CommandSnippet';
import { DividedList } from '../shared/components/DividedList';
import { Muted } from '../shared/components/Muted';
import { RefText } from '../shared/components/RefText';
import { RunSkeleton } from '../shared/components/RunSkeleton';
import { Section } from '../shared/components/Section';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useText } from '../shared/hooks/useText';
import { CheckSummary } from './CheckSummary';
import { useSetup } from './useSetup';

const useStyles = makeStyles(theme => ({
  more: { margin: theme.spacing(0.5, 0, 0, 3.5), overflowWrap: 'anywhere' },
  command: { marginTop: theme.spacing(1) },
}));

/** What works and what does not, with the commands that repair it. */
export const SetupPage = () => {
  const t = useText();
  const { query, isChecking, again } = useSetup();
  return (
    <>
      <ButtonRow style={{ marginBottom: 16 }}>
        <Button variant="outlined" disabled={isChecking} onClick={again}>
          {t(isChecking ? 'setup.checking' : 'setup.again')}
        </Button>
        {query.data?.version && (
          <Muted>{t('setup.version', { version: query.data.version })}</Muted>
        )}
      </ButtonRow>
      <Await
        query={query}
        failed={t('setup.failed')}
        skeleton={<RunSkeleton />}
      >
        {({ sections }) =>
          sections.map(({ name, lines }) => (
            <Section
              key={name}
              title={name || t('setup.portal')}
              aside={<CheckSummary lines={lines} />}
            >
              <Lines lines={lines} />
            </Section>
          ))
        }
      </Await>
    </>
  );
};

const toneOf = ({ healthy, unchecked }: Omit<SetupLine, 'what'>) => {
  if (unchecked) return 'idle';
  return healthy ? 'ok' : 'failed';
};

function Lines({ lines }: { lines: readonly SetupLine[] }) {
  const classes = useStyles();
  return (
    <DividedList>
      {lines.map(({ what, reason, cure = [], ...line }, place) => (
        <li key={place}>
          <StatusLabel tone={toneOf(line)} plain sentence>
            {what}
          </StatusLabel>
          {reason && (
            <div className={classes.more}>
              <RefText text={reason} />
            </div>
          )}
          {cure.length > 0 && (
            <div className={`${classes.more} ${classes.command}`}>
              <CommandSnippet commands={cure} />
            </div>
          )}
        </li>
      ))}
    </DividedList>
  );
}
