import { formatNames } from '../../../core/domain/formatNames';
import { countMissing } from '../../../core/domain/job/assessJob';
import { formatJobKey, type JobState } from '../../../core/domain/job/Job';
import type { Payload } from '../../../core/wiring/NotificationSender';
import { buildNotificationScope } from '../../notifications';
import type { CheckedJob } from './checkJobs';
import { countUntoldFailures, getNoticeOrigin } from './findNews';
import type { Notice } from './planNotices';

const TITLES: Partial<Record<JobState, string>> = {
  CannotStart: 'Can’t start',
  Overdue: 'Overdue',
  Stuck: 'Stuck',
  Failing: 'Failing',
};
const PAGES = {
  CronWorkflow: 'cron-workflows',
  Schedule: 'schedules',
  Template: 'templates',
};

type Cluster = { name: string; clusterUid: string };
type Text = Pick<Payload, 'title' | 'description' | 'link'>;

/** The recipients' permissions are unknown, so it quotes no value, log or error of Argo. */
export function buildJobNotification(
  cluster: Cluster,
  notice: Notice,
): Payload & { scope: string } {
  const { news, jobs } = notice;
  const [only] = jobs.length === 1 ? jobs : [];
  return {
    scope: chooseScope(cluster, notice),
    topic: 'run-result',
    severity: news === 'recovery' ? 'normal' : 'high',
    ...(only
      ? describeJob(cluster, only, notice)
      : describeJobs(cluster, notice)),
  };
}

/** Without an origin, a job's scope is that of earlier releases, so that it replaces their notifications. */
function chooseScope(
  { clusterUid }: Cluster,
  { news, jobs, replaces }: Notice,
): string {
  const job = replaces ?? (jobs.length === 1 ? jobs[0] : undefined);
  if (!job) {
    const members =
      news === 'reminder'
        ? []
        : jobs
            .map(each => `${formatJobKey(each)} ${getNoticeOrigin(each)}`)
            .sort();
    return buildNotificationScope('jobs', clusterUid, ...members);
  }
  const { namespace, kind, name } = job;
  const origin = getNoticeOrigin(job);
  return (
    replaces?.record.notified?.group ??
    buildNotificationScope(
      'series',
      clusterUid,
      namespace,
      `${kind}/${name}`,
      ...(origin ? [origin] : []),
    )
  );
}

function describeJob(cluster: Cluster, job: CheckedJob, notice: Notice): Text {
  const { namespace, kind, name, health, record } = job;
  const toPath = (last: string) =>
    [cluster.name, namespace, last].map(encodeURIComponent).join('/');
  const link = `/agent-workloads/${PAGES[kind]}/${toPath(name)}`;
  const count = countUntoldFailures(job);
  if (notice.news === 'recovery')
    return {
      link,
      title: `Recovered: ${formatName(job)}${
        record.notified?.group ? ', and other jobs' : ''
      }`,
      description: joinSentences([
        'Its last run succeeded',
        record.notified?.group
          ? 'The jobs that were reported with it work again, or were suspended or deleted'
          : count > 0 && `Before that, ${countRuns(count, 'more ')} failed`,
        describeMissing(job),
      ]),
    };
  const isAboutFailures =
    notice.news !== 'problem' || health.state === 'Failing';
  const {
    reason = 'The run failed',
    isBlocked,
    run,
  } = record.results.failure ?? {};
  const problem = health.isFromArgo
    ? "Argo can't submit it. Open it for Argo's error"
    : health.state !== 'Failing' && TITLES[health.state] && health.message;
  const counted =
    notice.news === 'reminder'
      ? countRuns(count, 'more ')
      : count > 1 && countRuns(count);
  const failuresLink =
    run && count <= 1
      ? `/agent-workloads/${toPath(run)}`
      : `${link}?runs=failed`;
  return {
    link: isAboutFailures && !isBlocked ? failuresLink : link,
    title: `${TITLES[health.state] ?? 'Failed runs'}: ${formatName(job)}`,
    description: joinSentences([
      problem,
      counted &&
        `${counted} failed${
          notice.news === 'problem' ? '' : ' since the last notification'
        }`,
      (isAboutFailures || count > 0) &&
        health.subject !== 'Stopped' &&
        (counted || problem ? `The last failure: ${reason}` : reason),
      isAboutFailures &&
        'Until a run succeeds, further failures are reported once a day',
      describeOutage(cluster, notice),
    ]),
  };
}

function describeJobs(cluster: Cluster, notice: Notice): Text {
  const { news, jobs } = notice;
  const byTitle = Map.groupBy(
    jobs,
    ({ health }) => TITLES[health.state] ?? 'Failed runs',
  );
  const failures = jobs.reduce((sum, job) => sum + countUntoldFailures(job), 0);
  const isOverdue = jobs.every(({ health }) => health.state === 'Overdue');
  return {
    link: '/agent-workloads/schedules',
    title: `${jobs.length} jobs ${
      isOverdue ? 'are overdue' : 'have a problem'
    }`,
    description: joinSentences([
      news === 'reminder' &&
        `${countRuns(failures, 'more ')} failed since the last notification`,
      ...[...byTitle].map(
        ([title, some]) => `${title}: ${formatNames(some.map(formatName))}`,
      ),
      describeOutage(cluster, notice),
    ]),
  };
}

function describeMissing(job: CheckedJob): string | false {
  const count = countMissing(job);
  return (
    count > 0 &&
    `${count} earlier ${count === 1 ? 'time is' : 'times are'} still missing`
  );
}

function describeOutage(
  cluster: Cluster,
  { jobs, othersLate }: Notice,
): string | false {
  if (othersLate === undefined || jobs.length + othersLate < 2) return false;
  return joinSentences([
    othersLate > 0 &&
      `${othersLate} more of your jobs ${
        othersLate === 1 ? 'has' : 'have'
      } missed a time`,
    `Argo has since run none of your jobs in the cluster ${cluster.name}, so its controller may be down`,
  ]);
}

function formatName({ name, namespace }: CheckedJob): string {
  return `${name} in ${namespace}`;
}

function countRuns(count: number, adjective = ''): string {
  return `${count} ${adjective}${count === 1 ? 'run' : 'runs'}`;
}

function joinSentences(all: ReadonlyArray<string | false | undefined>): string {
  return all
    .flatMap(text => (text ? `${text.replace(/\.$/, '')}.` : []))
    .join(' ');
}
