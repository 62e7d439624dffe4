import type { EntityWorkloads } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useEntity } from '@backstage/plugin-catalog-react';
import { ButtonLink } from '../shared/components/ButtonLink';
import { toPipelineKey, useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { toEntityRef } from './entityAnnotations';

/** Leads to the launch form for a change to the page's component. */
export function ChangeButton({
  pipeline,
  size,
}: {
  pipeline: EntityWorkloads['changePipeline'];
  size?: 'small';
}) {
  const t = useText();
  const links = useLinks();
  const { entity } = useEntity();
  if (!pipeline) return null;
  const to = links.launch({
    pipeline: toPipelineKey(pipeline),
    [`parameters.${pipeline.targetParameter}`]: toEntityRef(entity),
  });
  return (
    <ButtonLink to={to} variant="outlined" color="primary" size={size}>
      {t('entity.change')}
    </ButtonLink>
  );
}
