import { Header, Page } from '@backstage/core-components';
import { useText } from './shared/hooks/useText';
import { AgentWorkloadsRouter } from './AgentWorkloadsRouter';

/** The pages with their own header, for apps of the old frontend system. */
export const AgentWorkloadsPage = () => {
  const t = useText();
  return (
    <Page themeId="tool">
      <Header title={t('common.title')} />
      <AgentWorkloadsRouter />
    </Page>
  );
};
