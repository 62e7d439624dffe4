import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { Notice } from '../shared/components/Notice';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

const PROBLEMS = ['CannotStart', 'Overdue', 'Stuck', 'Failing'] as const;

/** The job's problem or the failed steps of its successful run, with a link to that run. Renders nothing if there is none. */
export const JobNotice = (props: {
  job: JobView;
  /** What its schedule or CronWorkflow reports, such as a skipped time. That alone doesn't make a job unhealthy. */
  warning?: string;
}) => {
  const t = useText();
  const links = useLinks();
  const { cluster, namespace, state, message, run } = props.job;
  const problem = PROBLEMS.find(each => each === state);
  const isRepeated = props.warning && message?.includes(props.warning);
  const warning = isRepeated ? undefined : props.warning;
  const text = (problem || state === 'Healthy') && message;
  if (!problem && !text && !warning) return null;
  return (
    <Notice
      severity={problem ? 'error' : 'warning'}
      title={problem && t(`schedule.problem.${problem}`)}
      gutterBottom
    >
      <div>{text}</div>
      <div>{warning}</div>
      {run && (
        <Link
          to={links.workload({ cluster, namespace, name: run })}
          color="inherit"
          underline="always"
        >
          {t('schedule.problem.open')}
        </Link>
      )}
    </Notice>
  );
};
