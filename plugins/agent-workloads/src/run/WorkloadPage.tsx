import { useState } from 'react';
import {
  createSearchParams,
  useLocation,
  useOutletContext,
  useParams,
} from 'react-router-dom';
import type {
  AttemptSummary,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { PageContent } from '../shared/components/PageContent';
import { RunSkeleton } from '../shared/components/RunSkeleton';
import { TabTitle } from '../shared/components/TabTitle';
import { useText } from '../shared/hooks/useText';
import type { AttemptProps } from './AttemptProps';
import { NewestAttempt } from './NewestAttempt';
import { RunNotices } from './RunNotices';
import { WorkloadHeader } from './WorkloadHeader';
import { tabIds, WorkloadTabs } from './WorkloadTabs';
import { uidIn, useLinks } from '../shared/hooks/useLinks';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useRecord, useWorkload } from '../shared/hooks/useWorkload';
import { useWorkloadRef } from '../shared/hooks/useWorkloadRef';
import { ArtifactsTab } from './ArtifactsTab';
import { DetailsTab } from './DetailsTab';
import { GateTab } from '../gate/GateTab';
import { LogsTab } from './logs/LogsTab';
import { OverviewTab } from './OverviewTab';
import { toHeadline } from './headline';
import { getDefaultTab, parseTab, type RunTab } from './tabs';
import { getStateText } from '../shared/theme/tone';
import { StopBanner } from '../stop/StopBanner';

/** A list as the user left it. */
type LastList = { name: 'workloads' | 'approvals'; search: string };

/** The page of one workload. */
export const WorkloadPage = () => {
  const t = useText();
  const links = useLinks();
  const ref = useWorkloadRef();
  const query = useWorkload(ref);
  // Undefined if the user has not come from a list.
  const last = useOutletContext<LastList | undefined>();
  const { name = 'workloads', search = '' } = last ?? {};
  const list = {
    to: `${links[name]()}${search}`,
    words: t(`workload.back.${name}`),
  };
  return (
    <PageContent>
      <Await
        query={query}
        failed={t('workload.failed')}
        skeleton={<RunSkeleton />}
        gone={{
          place: ref,
          title: t(ref.uid ? 'workload.goneRun' : 'workload.gone', {
            name: ref.name,
          }),
          list,
        }}
      >
        {workload => (
          <Loaded workload={workload} list={list} onChanged={query.refetch} />
        )}
      </Await>
    </PageContent>
  );
};

function Loaded(props: {
  workload: WorkloadDetail;
  /** The link to the list as the user left it. */
  list: { to: string; words: string };
  onChanged(): void;
}) {
  const { workload, list, onChanged } = props;
  const t = useText();
  const links = useLinks();
  const uid = useWorkloadRef().uid ?? uidIn(workload);
  const { '*': segment } = useParams();
  const defaultTab = useDefaultTab(workload);
  const tab = parseTab(segment) ?? defaultTab;
  const [attemptInUrl, setAttempt] = useSearchParam('attempt');
  const attempt = attemptOf(workload, attemptInUrl);
  const record = useRecord(workload, attempt.attempt).data;
  const { cluster, namespace, name } = workload;
  const page = links.workload({ cluster, namespace, name });
  const query = createSearchParams({
    ...(uid && { uid }),
    ...(attempt.attempt !== workload.attempt && {
      attempt: String(attempt.attempt),
    }),
  }).toString();
  return (
    <>
      {/* The state comes first, because narrow browser tabs show only the start. */}
      <TabTitle>
        {`${
          workload.gates.some(gate => gate.waitingForMe)
            ? t('common.waitingForYou')
            : t(getStateText(workload))
        } · ${toHeadline(workload.objective) || name}`}
      </TabTitle>
      <WorkloadHeader
        workload={workload}
        record={record}
        attempt={attempt}
        back={list}
        onChanged={onChanged}
        onAttempt={next =>
          setAttempt(next === workload.attempt ? undefined : String(next))
        }
      />
      <WorkloadTabs
        workload={record ?? workload}
        value={tab}
        linkOf={each => `${page}/${each}${query && `?${query}`}`}
      />
      <StopBanner target={workload} />
      {record && <RunNotices workload={record} showsGate={tab === 'gate'} />}
      <div
        role="tabpanel"
        id={tabIds(tab).panel}
        aria-labelledby={tabIds(tab).tab}
      >
        <TabContent
          workload={workload}
          tab={tab}
          segment={segment}
          attempt={attempt.attempt}
          onChanged={onChanged}
        />
      </div>
    </>
  );
}

/** Chosen on arrival, so that the tab doesn't change under the reader when a gate opens or closes. */
function useDefaultTab(workload: WorkloadDetail): RunTab {
  const { pathname, search } = useLocation();
  const tab = getDefaultTab(workload, new URLSearchParams(search));
  const [arrival, setArrival] = useState({ pathname, tab });
  if (arrival.pathname !== pathname) setArrival({ pathname, tab });
  return arrival.tab;
}

function TabContent(props: {
  workload: WorkloadDetail;
  tab: RunTab;
  segment?: string;
  attempt: number;
  onChanged(): void;
}) {
  const { workload, tab, attempt, onChanged } = props;
  switch (tab) {
    case 'gate':
      return attempt === workload.attempt ? (
        <GateTab workload={workload} onChanged={onChanged} />
      ) : (
        <EarlierGates key={attempt} workload={workload} attempt={attempt} />
      );
    case 'artifacts':
      return <ArtifactsTab workload={workload} attempt={attempt} />;
    case 'logs':
      return <LogsTab workload={workload} attempt={attempt} />;
    case 'details':
      return (
        <DetailsTab
          workload={workload}
          attempt={attempt}
          segment={props.segment}
        />
      );
    default:
      return <OverviewTab workload={workload} attempt={attempt} />;
  }
}

/** The gates of an earlier attempt. Nobody can decide there any more. */
function EarlierGates(props: AttemptProps) {
  const t = useText();
  const query = useRecord(props.workload, props.attempt);
  return (
    <>
      <NewestAttempt workload={props.workload} />
      <Await
        query={query}
        failed={t('workload.failed')}
        skeleton={<RunSkeleton />}
      >
        {earlier => <GateTab workload={earlier} onChanged={query.refetch} />}
      </Await>
    </>
  );
}

function attemptOf(
  workload: WorkloadDetail,
  attemptInUrl: string | undefined,
): AttemptSummary {
  return (
    workload.attempts.find(each => String(each.attempt) === attemptInUrl) ??
    workload
  );
}
