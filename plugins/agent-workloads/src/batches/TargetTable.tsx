import { Link } from '@backstage/core-components';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import type {
  Batch,
  BatchTarget,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { type Column, DataTable } from '../shared/components/DataTable';
import { Muted } from '../shared/components/Muted';
import { QuotingText, RefText } from '../shared/components/RefText';
import { RowCheckbox } from '../shared/components/RowCheckbox';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { PullRequestStatus } from './PullRequestStatus';
import { getRunState, type Owners, TARGET_TONES } from './targetStates';

const LINK = { lineHeight: '24px', fontWeight: 600 };

/** The targets of a batch, each with its run and its pull request. */
export const TargetTable = (props: {
  launch: Batch['launch'];
  targets: readonly BatchTarget[];
  owners: Owners;
  /** Undefined if the user can do nothing with a selection. */
  chosen?: ReadonlySet<string>;
  /** Rows are memoized, so this callback must not close over state. */
  onToggle(entityRef: string): void;
}) => {
  const {
    launch: { cluster, namespace },
    owners,
    chosen,
  } = props;
  const t = useText();
  const links = useLinks();
  const renderName = (entityRef?: string) =>
    entityRef && (
      <EntityDisplayName entityRef={entityRef} hideIcon disableTooltip />
    );
  const columns: Array<Column<BatchTarget>> = [
    {
      title: t('batch.column.component'),
      width: '24%',
      render: ({ entityRef, workload, canDecide }) => (
        <ButtonRow style={{ ...LINK, flexWrap: 'nowrap' }}>
          {chosen && (
            <RowCheckbox
              label={t('control.choose', { name: entityRef })}
              ids={[entityRef]}
              chosen={chosen}
              onChoose={() => props.onToggle(entityRef)}
            />
          )}
          {workload ? (
            <Link
              to={links.workload(
                { cluster, namespace, name: workload },
                canDecide ? 'gate' : 'overview',
              )}
            >
              {renderName(entityRef)}
            </Link>
          ) : (
            renderName(entityRef)
          )}
        </ButtonRow>
      ),
    },
    {
      title: t('list.column.owner'),
      width: '15%',
      render: ({ entityRef }) => renderName(owners[entityRef]),
    },
    {
      title: t('batch.column.run'),
      render: target => <RunStatus {...target} />,
    },
    {
      title: t('batch.column.pullRequest'),
      width: '30%',
      render: ({ pullRequest, url = '' }) =>
        pullRequest ? (
          <PullRequestStatus {...pullRequest} />
        ) : (
          /^https?:\/\//.test(url) && (
            <Link to={url} style={LINK}>
              {t('batch.result')}
            </Link>
          )
        ),
    },
  ];
  return (
    <DataTable
      label={t('batch.targets')}
      columns={columns}
      rows={props.targets}
      getKey={({ entityRef }) => entityRef}
      getDeps={({ entityRef }) => [
        t,
        links,
        owners[entityRef],
        chosen?.has(entityRef),
      ]}
    />
  );
};

function RunStatus(target: BatchTarget) {
  const { message, waitingFor = [], continuedIn, pullRequest } = target;
  const t = useText();
  const links = useLinks();
  const state = getRunState(target);
  const label = t(`batch.state.${state}`);
  if (state === 'Continued' && continuedIn)
    return (
      <Link to={links.batch(continuedIn)} style={LINK}>
        {label}
      </Link>
    );
  const isRepeated = [
    label,
    `Pull request ${pullRequest?.number} was opened`,
  ].includes(message ?? '');
  return (
    <>
      <ButtonRow>
        <StatusLabel plain={state === 'Done'} tone={TARGET_TONES[state]}>
          {label}
        </StatusLabel>
        {target.failedCheck && (
          <StatusLabel tone="failed">{t('gate.checkFailed')}</StatusLabel>
        )}
      </ButtonRow>
      {state === 'Waiting' && waitingFor.length > 0 && (
        <RefText
          text={t('list.waitingFor', { approver: waitingFor.join(', ') })}
        />
      )}
      {message && !isRepeated && (
        <Muted as="div">
          <QuotingText text={message} />
        </Muted>
      )}
    </>
  );
}
