import { JobList } from './JobList';
import { LaunchLink } from '../shared/components/LaunchLink';
import { useLinks } from '../shared/hooks/useLinks';

/** The jobs of all pipelines. */
export const JobsPage = () => (
  <JobList
    emptyAction={<LaunchLink to={useLinks().launch({ repeat: 'true' })} />}
  />
);
