import { Link } from '@backstage/core-components';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { shortenValue } from '../../list/shortenValue';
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
  /** Short values are plain text, which can be cut off. */
  values: 'full' | 'short' | 'none';
}) => {
  const { cluster, namespace } = props.workload;
  const {
    name,
    uid,
    attempt,
    nodeId,
    workflowName,
    state,
    runState,
    gateTitle,
  } = props.run;
  const differences =
    props.values === 'none' ? undefined : props.run.differences;
  const t = useText();
  const links = useLinks();
  const run = name ? (
    <Link
      to={links.workload(
        { cluster, namespace, name, uid },
        nodeId ? 'gate' : undefined,
        {
          attempt,
          gate: nodeId,
        },
      )}
      color="inherit"
      underline="always"
    >
      {workflowName ?? name}
    </Link>
  ) : (
    <>{t('gate.newer.unreadable')}</>
  );
  const show = (value: string | undefined, other = '') => {
    if (value === undefined) return <i>{t('gate.proposal.noValue')}</i>;
    if (props.values === 'full' || !value) return <InlineValue value={value} />;
    return (
      <bdi>
        <MarkedValue value={shortenValue(value, [other])} />
      </bdi>
    );
  };
  return (
    <Facts
      items={[
        state === 'Started'
          ? t(`gate.newer.runState.${runState ?? 'Pending'}`, { run })
          : t(`gate.newer.state.${state}`, { run }),
        gateTitle && t('gate.newer.at', { gate: <bdi>{gateTitle}</bdi> }),
        differences?.length === 0 && t('gate.newer.same'),
        ...(differences ?? []).map(({ name: parameter, value, ownValue }) => (
          <>
            <bdi>{parameter}</bdi>: {/* Two secrets have the same mask. */}
            {value === ownValue
              ? t('gate.previous.hiddenChange')
              : t('gate.newer.difference', {
                  value: show(value, ownValue),
                  own: show(ownValue, value),
                })}
          </>
        )),
      ]}
    />
  );
};
