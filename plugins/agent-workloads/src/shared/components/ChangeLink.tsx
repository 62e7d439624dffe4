import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { useEnvironment } from '../hooks/useEnvironments';
import { useLinks } from '../hooks/useLinks';
import { useMayChange } from '../hooks/useMayChange';
import { useText } from '../hooks/useText';

/** Leads to the form that changes a pipeline. Renders nothing for people who may not. */
export const ChangeLink = (props: {
  cluster: string;
  namespace: string;
  pipeline: string;
}) => {
  const { cluster, namespace, pipeline } = props;
  const ref = { cluster, namespace, pipeline };
  const t = useText();
  const links = useLinks();
  return useMayChange(ref) ? (
    <Link to={links.change(ref)}>{t('common.changePipeline')}</Link>
  ) : null;
};

/** The same for an environment. */
export const ChangeEnvironmentLink = ({
  cluster,
  namespace,
}: EnvironmentRef) => {
  const t = useText();
  const to = useLinks().change({ cluster, namespace });
  return (
    useEnvironment({ cluster, namespace }).data?.form && (
      <Link to={to}>{t('common.changeEnvironment')}</Link>
    )
  );
};
