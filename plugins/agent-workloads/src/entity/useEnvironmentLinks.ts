import type { EnvironmentView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../shared/hooks/useLinks';
import { useTemplateLink } from '../shared/hooks/useTemplateLink';

/** Links to an environment's forms. Each is undefined if the user may not use it, or the app lacks the template. */
export function useEnvironmentLinks(environment: EnvironmentView | undefined): {
  addLink?: string;
  changeLink?: string;
  removeLink?: string;
} {
  const { cluster = '', namespace = '' } = environment ?? {};
  const ref = { cluster, namespace };
  const links = useLinks();
  const { owner, mayAddPipeline, mayChange, mayRemove } = environment ?? {};
  const addLink = useTemplateLink('new-pipeline', { ...ref, owner });
  const formLink = useTemplateLink('pipeline-environment');
  const removeLink = useTemplateLink('remove-environment', ref);
  return {
    addLink: mayAddPipeline ? addLink : undefined,
    changeLink: mayChange && formLink ? links.change(ref) : undefined,
    removeLink: mayRemove ? removeLink : undefined,
  };
}
