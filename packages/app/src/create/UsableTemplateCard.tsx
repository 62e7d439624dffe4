import type { ComponentType } from 'react';
import { useApi } from '@backstage/frontend-plugin-api';
import {
  TemplateCard,
  type TemplateCardComponentProps,
} from '@backstage/plugin-scaffolder-react/alpha';
import { QueryClient, useQuery } from '@tanstack/react-query';
import { agentWorkloadsApiRef } from '@agent-workloads/backstage-plugin-agent-workloads';
import { mayUseTemplate } from './mayUseTemplate';

/** All cards share one request. */
const client = new QueryClient();

// Backstage has no public way to wrap the card that this one replaces.
const { defaultComponent: DefaultCard } = TemplateCard.ref as unknown as {
  defaultComponent: ComponentType<TemplateCardComponentProps>;
};

/** Backstage's card, unless the user is known to have no environment in which the template would work. */
export const UsableTemplateCard = (props: TemplateCardComponentProps) => {
  const api = useApi(agentWorkloadsApiRef);
  const { data, isPending } = useQuery(
    {
      queryKey: ['environments'],
      queryFn: () => api.listEnvironments(),
      networkMode: 'always',
      retry: false,
    },
    client,
  );
  if (isPending || (data && !mayUseTemplate(props.template, data))) return null;
  return <DefaultCard {...props} />;
};
