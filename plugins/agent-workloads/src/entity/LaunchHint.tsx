import type { EnvironmentView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../shared/components/Muted';
import { RefText } from '../shared/components/RefText';

/** Says whom to ask if the user may not launch in an environment. */
export const LaunchHint = ({
  environment,
}: {
  environment?: EnvironmentView;
}) =>
  environment?.launchRefusal ? (
    <Muted as="div">
      <RefText text={environment.launchRefusal} />
    </Muted>
  ) : null;
