import { Link } from '@backstage/core-components';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import type {
  PipelineRemoval,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { BulletList } from '../shared/components/BulletList';
import { TruncatedText } from '../shared/components/TruncatedText';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { usePipelineRemoval } from './usePipelineRemoval';
import { RefText } from '../shared/components/RefText';

/** Shows what uses a pipeline, and then removes it. */
export function RemovePipelineDialog(props: {
  pipeline: PipelineView;
  onClose(): void;
  onRemoved(): void;
}) {
  const { pipeline, onClose, onRemoved } = props;
  const { title } = pipeline;
  const t = useText();
  const { query, remove } = usePipelineRemoval(pipeline, onRemoved);
  return (
    <ConfirmDialog
      title={t('pipelines.removal.title', { title })}
      action={t('pipelines.removal.action')}
      disabled={!query.data || query.data.problems.length > 0}
      onConfirm={remove}
      onClose={onClose}
    >
      <Await
        query={query}
        errorTitle={t('pipelines.removal.failed')}
        skeleton={120}
      >
        {plan => <RemovalPlan pipeline={pipeline} plan={plan} />}
      </Await>
    </ConfirmDialog>
  );
}

function RemovalPlan({
  pipeline,
  plan,
}: {
  pipeline: PipelineView;
  plan: PipelineRemoval;
}) {
  const t = useText();
  const links = useLinks();
  const { cluster, namespace } = pipeline;
  const linkTo = { runs: links.workload, schedules: links.schedule };
  const kinds = (['runs', 'schedules'] as const).filter(
    kind => plan[kind].items.length > 0 || plan[kind].hasMore,
  );
  return (
    <>
      {plan.problems.map(problem => (
        <Alert key={problem} severity="error">
          <RefText text={problem} />
        </Alert>
      ))}
      {plan.handlesRequests && (
        <Alert severity="warning">{t('pipelines.removal.requests')}</Alert>
      )}
      {kinds.length === 0 && <div>{t('pipelines.removal.unused')}</div>}
      {kinds.map(kind => (
        <div key={kind} style={{ overflowWrap: 'anywhere' }}>
          <Typography variant="subtitle2" component="h3">
            {t(`pipelines.removal.${kind}`)}
          </Typography>
          <BulletList
            items={plan[kind].items.map(({ name, objective }) => (
              <TruncatedText key={name} text={objective || name} lines={2}>
                <Link to={linkTo[kind]({ cluster, namespace, name })}>
                  {objective || name}
                </Link>
              </TruncatedText>
            ))}
          />
          {plan[kind].hasMore && t('pipelines.removal.more')}
        </div>
      ))}
      {plan.hasBatches && <div>{t('pipelines.removal.batches')}</div>}
      <div>{t('pipelines.removal.history')}</div>
      <div>{t('pipelines.removal.successor', { name: pipeline.name })}</div>
    </>
  );
}
