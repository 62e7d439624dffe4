import { Link } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import { useParams } from 'react-router-dom';
import {
  type Batch,
  labelsOf,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { PageContent } from '../shared/components/PageContent';
import { PageTitle } from '../shared/components/PageTitle';
import { Section } from '../shared/components/Section';
import { Moment } from '../shared/components/Times';
import { pipelineKey, useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { BatchControls } from './BatchControls';
import { TargetList } from './TargetList';
import { useBatch } from './useBatch';
import { StopBanner } from '../stop/StopBanner';

const MAX_TITLE = 200;

/** One change to many components, with the state of each. */
export const BatchPage = () => {
  const t = useText();
  const { id = '' } = useParams();
  return (
    <PageContent>
      <Link to={useLinks().batches()}>{t('batch.back')}</Link>
      <Await query={useBatch(id)} failed={t('batch.failed')} skeleton={360}>
        {batch => <BatchDetails key={batch.id} batch={batch} />}
      </Await>
    </PageContent>
  );
};

function BatchDetails({ batch }: { batch: Batch }) {
  const t = useText();
  const { launch, canControl } = batch;
  const { objective, parameters = {} } = launch;
  const title = objective.split('\n')[0]?.slice(0, MAX_TITLE) ?? '';
  const getLabel = labelsOf(Object.keys(parameters));
  const editLink = useLinks().launch({
    pipeline: pipelineKey({
      ...launch,
      kind: 'WorkflowTemplate',
      ...launch.pipeline,
    }),
    batch: batch.id,
  });
  return (
    <div style={{ overflowWrap: 'anywhere' }}>
      <PageTitle action={canControl && <BatchControls batch={batch} />}>
        {title}
      </PageTitle>
      <StopBanner target={launch} />
      <Section
        title={t('batch.change')}
        aside={canControl && <Link to={editLink}>{t('batch.edit')}</Link>}
      >
        <Box display="grid" gridGap={12} whiteSpace="pre-wrap">
          {objective !== title && <div dir="auto">{objective}</div>}
          <Definitions
            items={Object.entries(parameters).map(([name, value]) => [
              getLabel(name),
              value ? (
                <code style={{ fontFamily: 'monospace' }}>{value}</code>
              ) : undefined,
            ])}
          />
          <Definitions
            items={[
              [t('launch.pipeline.title'), launch.pipeline.name],
              [
                t('batch.createdBy'),
                <EntityLink entityRef={batch.createdBy} />,
              ],
              [t('batch.createdAt'), <Moment at={batch.createdAt} />],
            ]}
          />
        </Box>
      </Section>
      <TargetList batch={batch} />
    </div>
  );
}
