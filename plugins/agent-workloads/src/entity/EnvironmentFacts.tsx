import type { EnvironmentDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { CheckList } from '../setup/CheckList';
import { CheckSummary } from '../setup/CheckSummary';
import { Definitions } from '../shared/components/Definitions';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { RefText } from '../shared/components/RefText';
import { formatLauncher } from '../shared/format/formatLauncher';

/** The state, launchers, limits and version of an environment, and the checks that found something. */
export function EnvironmentFacts({
  environment,
  withPipelines,
}: {
  environment: EnvironmentDetail;
  withPipelines?: boolean;
}) {
  const {
    cluster,
    namespace,
    limits = {},
    pipelines,
    launchers,
    outdated,
    checks,
  } = environment;
  const version = outdated?.every(({ unchecked }) => unchecked)
    ? 'unchecked'
    : environment.version;
  const t = useText();
  const links = useLinks();
  const pipelineLinks =
    pipelines.length === 0
      ? t('entity.noPipelines')
      : pipelines.map(name => (
          <div key={name}>
            <Link to={links.pipeline({ cluster, namespace, name }, 'runs')}>
              {name}
            </Link>
          </div>
        ));
  return (
    <>
      <Definitions
        items={[
          [
            t('entity.state'),
            <Link key="state" to={links.setup()}>
              <CheckSummary lines={checks} />
            </Link>,
          ],
          [t('entity.pipelines'), withPipelines ? pipelineLinks : undefined],
          [
            t('pipelines.launchers.title'),
            launchers && (
              <RefText
                text={launchers.map(each => formatLauncher(t, each)).join(', ')}
              />
            ),
          ],
          ...Object.entries(limits).map(
            ([name, { limit, used }]) =>
              [
                t(`entity.limits.${name as 'cpu'}`),
                used === undefined ? limit : t('entity.used', { used, limit }),
              ] as const,
          ),
          [t('entity.version'), version && t(`entity.versions.${version}`)],
        ]}
      />
      <CheckList
        lines={checks.filter(({ healthy, warning }) => !healthy || warning)}
      />
    </>
  );
}
