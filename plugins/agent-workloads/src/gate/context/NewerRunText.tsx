import { Link } from '@backstage/core-components';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Facts } from '../../shared/components/Facts';
import { MarkedValue } from '../../shared/components/MarkedValue';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { InlineValue } from './InlineValue';
import type { NewerRun } from './newerRuns';

/** Names a newer run, how its gate stands, and its values that differ from those of `workload`. */
export const NewerRunText = (props: {
  workload: WorkloadRef;
  run: NewerRun;
  maxDifferences?: number;
  /** Shows values as plain text, which can be cut off. */
  isOneLine?: boolean;
}) => {
  const { cluster, namespace } = props.workload;
  const { name, uid, attempt, nodeId, workflowName, state, differences } =
    props.run;
  const { gateTitle } = props.run;
  const t = useText();
  const links = useLinks();
  const run = name ? (
    <Link
      to={links.workload({ cluster, namespace, name, uid }, 'gate', {
        attempt,
        gate: nodeId,
      })}
      color="inherit"
      underline="always"
    >
      {workflowName ?? name}
    </Link>
  ) : (
    <>{t('gate.newer.unreadable')}</>
  );
  const show = (value: string | undefined) => {
    if (value === undefined) return <i>{t('gate.proposal.noValue')}</i>;
    if (!props.isOneLine || !value) return <InlineValue value={value} />;
    return (
      <bdi>
        <MarkedValue value={value} />
      </bdi>
    );
  };
  const shown = differences?.slice(0, props.maxDifferences) ?? [];
  return (
    <Facts
      items={[
        t(`gate.newer.state.${state}`, { run }),
        gateTitle && t('gate.newer.at', { gate: <bdi>{gateTitle}</bdi> }),
        differences?.length === 0 && t('gate.newer.same'),
        ...shown.map(({ name: parameter, value, ownValue }) => (
          <>
            <bdi>{parameter}</bdi>:{' '}
            {t('gate.newer.difference', {
              value: show(value),
              own: show(ownValue),
            })}
          </>
        )),
        shown.length < (differences?.length ?? 0) && '…',
      ]}
    />
  );
};
