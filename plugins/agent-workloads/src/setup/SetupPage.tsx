import Button from '@material-ui/core/Button';
import { Await } from '../shared/components/Await';
import { Muted } from '../shared/components/Muted';
import { PageHeader } from '../shared/components/PageHeader';
import { RunSkeleton } from '../shared/components/RunSkeleton';
import { Section } from '../shared/components/Section';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { StopBanner } from '../stop/StopBanner';
import { CheckList } from './CheckList';
import { CheckSummary } from './CheckSummary';
import { useSetup } from './useSetup';

/** Shows the results of the setup checks, with commands that fix the failures. */
export const SetupPage = () => {
  const t = useText();
  const links = useLinks();
  const { query, isChecking, recheck } = useSetup();
  return (
    <>
      <PageHeader
        title={t('setup.title')}
        back={{ to: links.workloads(), label: t('launch.back') }}
        actions={
          <Button variant="outlined" disabled={isChecking} onClick={recheck}>
            {t(isChecking ? 'setup.checking' : 'setup.again')}
          </Button>
        }
      >
        {query.data?.version && (
          <Muted>{t('setup.version', { version: query.data.version })}</Muted>
        )}
      </PageHeader>
      <StopBanner />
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
