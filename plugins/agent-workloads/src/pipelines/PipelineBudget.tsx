import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { formatBudget } from './formatBudget';
import { ButtonRow } from '../shared/components/ButtonRow';
import {
  ChangeEnvironmentLink,
  ChangeLink,
} from '../shared/components/ChangeLink';
import { Notice } from '../shared/components/Notice';
import { Section } from '../shared/components/Section';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

/** A pipeline's limits on model usage, and where to change them. */
export function PipelineBudget({ pipeline }: { pipeline: PipelineView }) {
  const t = useText();
  return (
    <Section title={formatBudget(t, pipeline)}>
      {!pipeline.budget && (
        <Notice severity="error" items={pipeline.problems} gutterBottom />
      )}
      {t('pipelines.budget.effect')} {t('pipelines.budget.annotation')}
      <ButtonRow gap={16} style={{ marginTop: 12 }}>
        {pipeline.partOfEnvironment ? (
          <ChangeEnvironmentLink {...pipeline} />
        ) : (
          pipeline.mayChange && (
            <ChangeLink {...pipeline} pipeline={pipeline.name} />
          )
        )}
        <Link to={useLinks().insights()}>{t('pipelines.budget.spending')}</Link>
      </ButtonRow>
    </Section>
  );
}
