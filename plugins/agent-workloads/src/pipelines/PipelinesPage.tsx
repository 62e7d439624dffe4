import { useSearchParams } from 'react-router-dom';
import { Await } from '../shared/components/Await';
import { ButtonLink } from '../shared/components/ButtonLink';
import { ButtonRow } from '../shared/components/ButtonRow';
import { EmptyState } from '../shared/components/EmptyState';
import { SearchField } from '../shared/components/SearchField';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { usePipelines } from '../shared/hooks/usePipelines';
import { useTemplateLink } from '../shared/hooks/useTemplateLink';
import { useText } from '../shared/hooks/useText';
import { PipelineList } from './PipelineList';
import { groupPipelines } from './groupPipelines';

/** Each environment with its pipelines. */
export const PipelinesPage = () => {
  const t = useText();
  const [params, setParams] = useSearchParams();
  const search = params.get('q') ?? '';
  const newEnvironmentLink = useTemplateLink('pipeline-environment');
  const environments = useEnvironments();
  const pipelines = usePipelines();
  const groups = groupPipelines(
    environments.data?.items ?? [],
    pipelines.data?.items ?? [],
    search,
  );
  const mayCreate = environments.data?.mayCreate;
  const loading = { errorTitle: t('launch.pipeline.failed'), skeleton: 240 };
  return (
    <>
      <ButtonRow style={{ justifyContent: 'space-between', marginBottom: 16 }}>
        <SearchField
          label={t('pipelines.search')}
          value={search}
          onChange={q => setParams(q ? { q } : {}, { replace: true })}
        />
        {mayCreate && newEnvironmentLink && (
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
                <PipelineList
                  groups={groups}
                  gaps={[...incomplete, ...loaded.incomplete]}
                />
                {groups.length +
                  incomplete.length +
                  loaded.incomplete.length ===
                  0 && (
                  <EmptyState
                    title={t(
                      search ? 'launch.pipeline.noMatch' : 'pipelines.empty',
                    )}
                    text={t(
                      search ? 'list.noMatch.text' : 'pipelines.emptyText',
                    )}
                    action={!search && !mayCreate && t('pipelines.emptyAsk')}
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
