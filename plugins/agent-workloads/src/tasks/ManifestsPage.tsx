import { taskPath } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Button from '@material-ui/core/Button';
import { useParams } from 'react-router-dom';
import { useDownload } from '../files/useDownload';
import { Await } from '../shared/components/Await';
import { Notice } from '../shared/components/Notice';
import { PageHeader } from '../shared/components/PageHeader';
import { useText } from '../shared/hooks/useText';
import { useTaskManifests } from './useTaskManifests';

/** Saves the manifests that a task has printed. The scaffolder's own page can only show text and links. */
export const ManifestsPage = () => {
  const t = useText();
  const { task = '' } = useParams();
  const query = useTaskManifests(task);
  return (
    <>
      <PageHeader
        title={t('fields.download.title')}
        back={{ to: taskPath(task), label: t('fields.download.back') }}
      />
      <Await
        query={query}
        errorTitle={t('fields.download.failed')}
        skeleton={36}
      >
        {({ name, manifest }) =>
          typeof manifest === 'string' && manifest ? (
            <DownloadButton name={name} manifest={manifest} />
          ) : (
            <Notice severity="info">{t('fields.download.none')}</Notice>
          )
        }
      </Await>
    </>
  );
};

function DownloadButton({
  name,
  manifest,
}: {
  name: string;
  manifest: string;
}) {
  const t = useText();
  const { download } = useDownload(
    name,
    async () => new Blob([manifest], { type: 'application/yaml' }),
  );
  return (
    <Button variant="contained" color="primary" onClick={download}>
      {t('fields.download.action', { name })}
    </Button>
  );
}
