import { Fragment, useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import type {
  AttemptView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { getStepTitle } from '../../shared/format/stepTitle';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';

/** The number of steps that a line names at first, and the factor by which "more" grows it. */
const PAGE_SIZE = 10;

type Props = { workload: WorkloadDetail; view: AttemptView };

/** Counts and names the failures that didn't end the run. */
export const OtherFailures = (props: Props & { isInCard?: boolean }) => {
  const t = useText();
  const { failures = [] } = props.view;
  const lines = (['Tolerated', 'Recovered'] as const).flatMap(effect => {
    const all = failures.filter(failure => failure.effect === effect);
    const steps = all.flatMap(({ loop, nodeIds }) => (loop ? [] : nodeIds));
    const loops = all.flatMap(({ loop, nodeIds }) =>
      loop
        ? {
            nodeIds,
            text: t(`workload.failure.loop${effect}`, {
              name: loop.name,
              number: String(nodeIds.length),
              total: String(loop.total),
            }),
          }
        : [],
    );
    const text = t(`workload.failure.steps${effect}`, { count: steps.length });
    return steps.length > 0 ? [...loops, { nodeIds: steps, text }] : loops;
  });
  if (lines.length === 0) return null;
  const content = lines.map(({ nodeIds, text }) => (
    <div key={nodeIds[0]}>
      {text} <StepLinks {...props} nodeIds={nodeIds} />
    </div>
  ));
  if (props.isInCard)
    return (
      <Muted as="div" style={{ overflowWrap: 'anywhere' }}>
        {content}
      </Muted>
    );
  const isTolerated = failures.some(({ effect }) => effect === 'Tolerated');
  return (
    <Notice severity={isTolerated ? 'warning' : 'info'} gutterBottom>
      {content}
    </Notice>
  );
};

function StepLinks(props: Props & { nodeIds: readonly string[] }) {
  const { workload, view, nodeIds } = props;
  const t = useText();
  const links = useLinks();
  const [limit, setLimit] = useState(PAGE_SIZE);
  const shown = new Set(nodeIds.slice(0, limit));
  return (
    <>
      {view.nodes
        .filter(({ id }) => shown.has(id))
        .map((step, index) => (
          <Fragment key={step.id}>
            {index > 0 && ', '}
            <Link
              to={links.step(workload, view.attempt, step.id)}
              underline="always"
              color="inherit"
            >
              {getStepTitle(step)}
            </Link>
          </Fragment>
        ))}
      {nodeIds.length > limit && (
        <Button
          size="small"
          color="inherit"
          onClick={() => setLimit(limit * PAGE_SIZE)}
        >
          {t('workload.graph.more', { number: String(nodeIds.length - limit) })}
        </Button>
      )}
    </>
  );
}
