import { useState } from 'react';
import { EmptyState } from '../../shared/components/EmptyState';
import { ErrorAlert } from '../../shared/components/ErrorAlert';
import { GapNotice } from '../../shared/components/GapNotice';
import { Notice } from '../../shared/components/Notice';
import { PageHeader } from '../../shared/components/PageHeader';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { UntestedSecretsNotice } from './UntestedSecretsNotice';
import { UpdateList } from './UpdateList';
import { UpdateProgress } from './UpdateProgress';
import { UpdateReview } from './UpdateReview';
import { useTargets } from './useTargets';
import { type UpdateClients, useUpdateClients } from './useUpdateClients';

/** Reviews all outdated environments and pipelines, and updates them with one scaffolder task each. */
export const UpdateAllPage = () => {
  const t = useText();
  const links = useLinks();
  const clients = useUpdateClients();
  const [round, setRound] = useState(0);
  const [failed] = useState(() => new Set<string>());
  return (
    <>
      <PageHeader
        title={t('updates.title')}
        back={{ to: links.pipelines(), label: t('pipelines.back') }}
      />
      {clients ? (
        <Round
          key={round}
          clients={clients}
          failed={failed}
          onRestart={() => setRound(round + 1)}
        />
      ) : (
        <Notice severity="warning">{t('updates.noScaffolder')}</Notice>
      )}
    </>
  );
};

function Round(props: {
  clients: UpdateClients;
  failed: Set<string>;
  onRestart(): void;
}) {
  const t = useText();
  const { data, error, progress } = useTargets(props.clients);
  if (error)
    return (
      <ErrorAlert
        title={t('updates.failed')}
        error={error}
        onRetry={props.onRestart}
      />
    );
  if (!data) {
    const { targets = [], done = 0, total = 0 } = progress ?? {};
    const label = progress
      ? t('updates.reading', { done: String(done), total: String(total) })
      : t('pipelines.health.checking');
    return (
      <>
        <UpdateProgress label={label} done={done} total={total} />
        <UpdateList state="outdated" updates={targets} />
      </>
    );
  }
  return (
    <>
      <GapNotice title={t('fields.gaps')} gaps={data.gaps} />
      <UntestedSecretsNotice environments={data.untested} />
      {data.targets.length > 0 && <UpdateReview loaded={data} {...props} />}
      {data.targets.length + data.untested.length + data.gaps.length === 0 && (
        <EmptyState
          title={t('updates.none')}
          text={t('updates.noneChangeable')}
        />
      )}
    </>
  );
}
