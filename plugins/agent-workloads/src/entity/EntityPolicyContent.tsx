import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useEntity } from '@backstage/plugin-catalog-react';
import { PolicyTab } from '../policies/PolicyTab';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { getAnnotatedRef } from './entityAnnotations';
import { Notice } from '../shared/components/Notice';
import { usePipeline } from '../shared/hooks/usePipelines';
import { useText } from '../shared/hooks/useText';

/** The policy of the page's pipeline. */
export const EntityPolicyContent = () => {
  const ref = getAnnotatedRef(useEntity().entity);
  if (!ref?.pipeline) return null;
  const { cluster, namespace, pipeline: name } = ref;
  return (
    <AccessibleTheme>
      <PipelinePolicy pipeline={{ cluster, namespace, name }} />
    </AccessibleTheme>
  );
};

function PipelinePolicy({ pipeline }: { pipeline: PipelineRef }) {
  const t = useText();
  return usePipeline(pipeline).data?.connected ? (
    <Notice severity="info">{t('pipelines.connectedText')}</Notice>
  ) : (
    <PolicyTab pipeline={pipeline} />
  );
}
