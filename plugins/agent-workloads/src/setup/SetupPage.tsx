import Button from '@material-ui/core/Button';
import { Await } from '../shared/components/Await';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { RunSkeleton } from '../shared/components/RunSkeleton';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { CheckList } from './CheckList';
import { CheckSummary } from './CheckSummary';
import { useSetup } from './useSetup';

/** Shows the results of the setup checks, with commands that fix the failures. */
export const SetupPage = () => {
  const t = useText();
  const { query, isChecking, recheck } = useSetup();
  return (
    <>
      <ButtonRow style={{ marginBottom: 16 }}>
        <Button variant="outlined" disabled={isChecking} onClick={recheck}>
          {t(isChecking ? 'setup.checking' : 'setup.again')}
        </Button>
        {query.data?.version && (
          <Muted>{t('setup.version', { version: query.data.version })}</Muted>
        )}
      </ButtonRow>
      <Await
        query={query}
        errorTitle={t('setup.failed')}
        skeleton={<RunSkeleton />}
      >
        {({ sections }) =>
          sections.map(({ name, lines }) => (
            <Section
              key={name}
              title={name || t('setup.portal')}
              aside={<CheckSummary lines={lines} />}
            >
              <CheckList lines={lines} />
            </Section>
          ))
        }
      </Await>
    </>
  );
};
