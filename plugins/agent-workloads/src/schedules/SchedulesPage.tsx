import { ScheduleList } from './ScheduleList';
import { LaunchLink } from '../shared/components/LaunchLink';
import { useLinks } from '../shared/hooks/useLinks';

/** The schedules of all pipelines. */
export const SchedulesPage = () => (
  <ScheduleList
    emptyAction={<LaunchLink to={useLinks().launch({ repeat: 'true' })} />}
  />
);
