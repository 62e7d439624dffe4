import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { useSearchParams } from 'react-router-dom';
import { Await } from '../shared/components/Await';
import { ButtonLink } from '../shared/components/ButtonLink';
import { ButtonRow } from '../shared/components/ButtonRow';
import { EmptyState } from '../shared/components/EmptyState';
import { SearchField } from '../shared/components/SearchField';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { useLinks } from '../shared/hooks/useLinks';
import { usePipelines } from '../shared/hooks/usePipelines';
import { useTemplateLink } from '../shared/hooks/useTemplateLink';
import { useText } from '../shared/hooks/useText';
import { PipelineList } from './PipelineList';
import { filterOutdated, groupPipelines } from './groupPipelines';
import { useConnectedPipelines } from './useConnectedPipelines';

/** Each environment and connected namespace with its pipelines. */
export const PipelinesPage = () => {
  const t = useText();
  const links = useLinks();
  const [params, setParams] = useSearchParams();
  const search = params.get('q') ?? '';
  const newEnvironmentLink = useTemplateLink('pipeline-environment');
  const environments = useEnvironments();
  const pipelines = usePipelines({ connected: false });
  const connected = useConnectedPipelines(search);
  const found = groupPipelines(
    environments.data?.items ?? [],
    pipelines.data?.items ?? [],
    search,
  );
  const onlyOutdated = params.has('outdated');
  const groups = onlyOutdated ? filterOutdated(found) : found;
  const outdated = (environments.data?.items ?? []).filter(
    each => each.outdated ?? each.outdatedPipelines,
  );
  const count = outdated.reduce(
    (sum, each) =>
      sum +
      Number(Boolean(each.outdated)) +
      (each.outdatedPipelines?.length ?? 0),
    0,
  );
  const setFilters = (q: string, isOutdated: boolean) =>
    setParams(
      { ...(q && { q }), ...(isOutdated && { outdated: 'true' }) },
      { replace: true },
    );
  const createLink = environments.data?.mayCreate && newEnvironmentLink;
  const loading = { errorTitle: t('launch.pipeline.failed'), skeleton: 240 };
  const getEmptyState = () => {
    if (search)
      return {
        title: t('launch.pipeline.noMatch'),
        text: t('list.noMatch.text'),
      };
    if (onlyOutdated)
      return { title: t('updates.none'), text: t('updates.noneText') };
    return createLink
      ? { title: t('pipelines.empty'), text: t('pipelines.emptyText') }
      : {
          title: t('launch.pipeline.empty'),
          text: t('launch.pipeline.emptyText'),
        };
  };
  return (
    <>
      <ButtonRow style={{ justifyContent: 'space-between', marginBottom: 16 }}>
        <SearchField
          label={t('pipelines.search')}
          value={search}
          onChange={q => setFilters(q, onlyOutdated)}
        />
        {(count > 0 || onlyOutdated) && (
          <FormControlLabel
            style={{ margin: '0 auto 0 0' }}
            label={t('updates.onlyOutdated', { number: String(count) })}
            control={
              <Checkbox
                color="primary"
                size="small"
                checked={onlyOutdated}
                onChange={(_, checked) => setFilters(search, checked)}
              />
            }
          />
        )}
        {outdated.some(({ mayChange }) => mayChange) && (
          <ButtonLink
            to={links.updateAll()}
            variant="contained"
            color="primary"
          >
            {t('updates.title')}
          </ButtonLink>
        )}
        {createLink && (
          <ButtonLink to={createLink} variant="outlined" color="primary">
            {t('pipelines.newEnvironment')}
          </ButtonLink>
        )}
      </ButtonRow>
      <Await query={environments} {...loading}>
        {({ incomplete }) => (
          <Await query={pipelines} {...loading}>
            {loaded => (
              <Await query={connected} {...loading}>
                {first => {
                  const total = onlyOutdated ? 0 : first.total ?? 0;
                  const gaps = [
                    ...incomplete,
                    ...loaded.incomplete,
                    ...first.incomplete,
                  ];
                  return (
                    <>
                      <PipelineList
                        groups={groups}
                        search={search}
                        connectedTotal={total}
                        gaps={gaps}
                      />
                      {groups.length + total + gaps.length === 0 && (
                        <EmptyState {...getEmptyState()} />
                      )}
                    </>
                  );
                }}
              </Await>
            )}
          </Await>
        )}
      </Await>
    </>
  );
};
