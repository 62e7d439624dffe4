import { Await } from '../shared/components/Await';
import { ButtonLink } from '../shared/components/ButtonLink';
import { ButtonRow } from '../shared/components/ButtonRow';
import { EmptyState } from '../shared/components/EmptyState';
import { GapNotice } from '../shared/components/GapNotice';
import { SearchField } from '../shared/components/SearchField';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { usePipelines } from '../shared/hooks/usePipelines';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useShowMore } from '../shared/hooks/useShowMore';
import { useTemplateLink } from '../shared/hooks/useTemplateLink';
import { useText } from '../shared/hooks/useText';
import { isEqual } from '../shared/isEqual';
import { EnvironmentSection } from './EnvironmentSection';
import { groupPipelines } from './groupPipelines';

/** Each environment with its pipelines. */
export const PipelinesPage = () => {
  const t = useText();
  const [search = '', setSearch] = useSearchParam('q');
  const newEnvironmentLink = useTemplateLink('pipeline-environment');
  const environments = useEnvironments();
  const pipelines = usePipelines();
  const groups = groupPipelines(
    environments.data?.items ?? [],
    pipelines.data?.items ?? [],
    search,
  );
  const { shown, moreButton } = useShowMore(groups, 10);
  const loading = { failed: t('launch.pipeline.failed'), skeleton: 240 };
  return (
    <>
      <ButtonRow style={{ justifyContent: 'space-between', marginBottom: 16 }}>
        <SearchField
          label={t('pipelines.search')}
          value={search}
          onChange={text => setSearch(text || undefined)}
        />
        {newEnvironmentLink && (
          <ButtonLink
            to={newEnvironmentLink}
            variant="outlined"
            color="primary"
          >
            {t('pipelines.newEnvironment')}
          </ButtonLink>
        )}
      </ButtonRow>
      <Await query={environments} {...loading}>
        {({ incomplete }) => (
          <Await query={pipelines} {...loading}>
            {loaded => (
              <>
                <GapNotice
                  title={t('fields.gaps')}
                  gaps={[
                    ...incomplete,
                    ...loaded.incomplete.filter(
                      gap => !incomplete.some(other => isEqual(gap, other)),
                    ),
                  ]}
                />
                {shown.map(group => (
                  <EnvironmentSection
                    key={`${group.cluster}/${group.namespace}`}
                    {...group}
                  />
                ))}
                {moreButton}
                {groups.length + incomplete.length === 0 && (
                  <EmptyState
                    title={t(
                      search ? 'launch.pipeline.noMatch' : 'pipelines.empty',
                    )}
                    text={t(
                      search ? 'list.noMatch.text' : 'pipelines.emptyText',
                    )}
                  />
                )}
              </>
            )}
          </Await>
        )}
      </Await>
    </>
  );
};
