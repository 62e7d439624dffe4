import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { useListedEnvironment } from '../shared/hooks/useEnvironments';
import { Description } from '../form/Description';
import { formatStartApproval } from '../gate/decision/formatStartApproval';
import { formatApproval } from '../launch/formatApproval';
import { formatBudget } from './formatBudget';
import { PipelineContainers } from './PipelineContainers';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { formatLauncher } from '../shared/format/formatLauncher';

/** What a pipeline does, whose it is, and why the user can't launch it. */
export function PipelineSummary({ pipeline }: { pipeline: PipelineView }) {
  const { cluster, namespace, description, problems } = pipeline;
  const t = useText();
  const links = useLinks();
  const environment = useListedEnvironment(pipeline);
  const owner = pipeline.owner ?? environment?.owner;
  return (
    <div style={{ display: 'grid', gap: 12, margin: '8px 0 20px' }}>
      {description && (
        <Muted dir="auto">
          <Description text={description} />
        </Muted>
      )}
      <Definitions
        items={[
          [
            t(
              pipeline.connected ? 'pipelines.namespace' : 'entity.environment',
            ),
            <Link
              key="environment"
              to={`${links.pipelines()}?${new URLSearchParams({
                q: namespace,
              })}`}
            >
              {t('launch.pipeline.where', {
                cluster,
                namespace:
                  environment?.title ?? pipeline.namespaceTitle ?? namespace,
              })}
            </Link>,
          ],
          [t('list.column.owner'), owner && <EntityLink entityRef={owner} />],
          [
            t('pipelines.budget.title'),
            pipeline.connected ? undefined : formatBudget(t, pipeline),
          ],
          [t('pipelines.managedBy'), pipeline.managedBy],
          // Others learn it from the reason why they can't launch.
          [
            t('pipelines.launchers.title'),
            pipeline.isLauncher ? <Launchers {...pipeline} /> : undefined,
          ],
          [
            t('pipelines.approval'),
            pipeline.gateless
              ? undefined
              : pipeline.terms && <Approval {...pipeline} />,
          ],
        ]}
      />
      <PipelineContainers pipeline={pipeline} />
      {pipeline.forPrograms && <Muted>{t('pipelines.forPrograms')}</Muted>}
      {problems.length > 0 && (
        <Notice
          severity={
            problems.length === 1 &&
            (pipeline.lacksPermission || pipeline.isLauncher === false)
              ? 'info'
              : 'warning'
          }
          items={problems.map(text => (
            <RefText text={text} />
          ))}
        />
      )}
    </div>
  );
}

function Launchers({ launchers = [] }: PipelineView) {
  const t = useText();
  const lists = launchers.map(list =>
    [...new Set(list)]
      .map(each => formatLauncher(t, each))
      .join(t('launch.terms.or')),
  );
  return <RefText text={lists.join(t('pipelines.launchers.also'))} />;
}

function Approval(pipeline: PipelineView) {
  const { terms = {}, rules, gates, connected, targetParameter } = pipeline;
  const t = useText();
  const owners = targetParameter ? [t('pipelines.targetOwner')] : [];
  const shown = {
    ...terms,
    rules,
    approvers: terms.approvers?.length ? terms.approvers : owners,
    mustInclude: [...owners, ...(terms.mustInclude ?? [])],
  };
  const sentences = [
    ...formatStartApproval(t, pipeline),
    ...(pipeline.hasOnlyStartGate
      ? []
      : [formatApproval(t, shown, connected ? undefined : gates.length)]),
  ];
  return <RefText text={sentences.join(' ')} />;
}
