import type { Color } from '@material-ui/lab/Alert';
import type { ReactNode } from 'react';
import type { ClusterView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../shared/components/ButtonLink';
import { GapNotice } from '../shared/components/GapNotice';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useClusters } from '../shared/hooks/useClusters';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

/** Lists clusters that the portal can't read completely or can't write to. */
export const ClusterNotice = () => (
  <>
    {useClusters().data?.map(cluster => (
      <ClusterProblems key={cluster.name} cluster={cluster} />
    ))}
  </>
);

/** Lists only the clusters that the portal can't write to. */
export const ClusterWriteNotice = () => (
  <>
    {useClusters().data?.map(cluster => (
      <WriteProblem key={cluster.name} cluster={cluster} />
    ))}
  </>
);

function WriteProblem(props: { cluster: ClusterView }) {
  const { name, writeProblem } = props.cluster;
  const t = useText();
  if (!writeProblem) return null;
  return (
    <SetupNotice severity="error" title={t('list.clusterReadOnly', { name })}>
      <RefText text={writeProblem} />
    </SetupNotice>
  );
}

function ClusterProblems(props: { cluster: ClusterView }) {
  const { name, healthy, message, problems = [] } = props.cluster;
  const skipped = props.cluster.skippedRuns?.map(({ namespace }) => namespace);
  const t = useText();
  return (
    <>
      {skipped && (
        <SetupNotice
          severity="warning"
          title={t('list.skipped', { namespaces: skipped.join(', ') })}
        >
          {t('list.skippedText')}
        </SetupNotice>
      )}
      <WriteProblem cluster={props.cluster} />
      {healthy ? (
        <GapNotice title={t('list.clusterGaps', { name })} gaps={problems} />
      ) : (
        <SetupNotice severity="warning" title={t('list.clusterDown', { name })}>
          {message ?? t('list.clusterDownText')}
        </SetupNotice>
      )}
    </>
  );
}

function SetupNotice(props: {
  severity: Color;
  title: string;
  children: ReactNode;
}) {
  const t = useText();
  const links = useLinks();
  return (
    <Notice
      severity={props.severity}
      action={
        <ButtonLink color="inherit" size="small" to={links.setup()}>
          {' '}
          {t('list.clusterSetup')}{' '}
        </ButtonLink>
      }
      title={props.title}
      gutterBottom
    >
      {props.children}
    </Notice>
  );
}
