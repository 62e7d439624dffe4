import Button from '@material-ui/core/Button';
import Tooltip from '@material-ui/core/Tooltip';
import { type Column, DataTable } from '../shared/components/DataTable';
import { Muted } from '../shared/components/Muted';
import { type Artifact, getArtifactKey, getArtifactPath } from './artifacts';
import { formatBytes, shortenDigest } from '../shared/format/format';
import { TruncatedText } from '../shared/components/TruncatedText';
import { DownloadButton } from './DownloadButton';
import { useText } from '../shared/hooks/useText';
import { ArgoLink } from '../shared/components/ArgoLink';

type Props = {
  artifacts: readonly Artifact[];
  /** By node ID. */
  stepTitles?: ReadonlyMap<string, string>;
  onView(artifact: Artifact): void;
  /** For an archive whose files aren't listed. */
  onShowFiles(archive: Artifact): void;
};

/** All stored files. */
export const ArtifactTable = (props: Props) => {
  const { artifacts, stepTitles } = props;
  const t = useText();
  const digest: Column<Artifact> = {
    title: t('workload.artifacts.digest'),
    width: 120,
    isWideOnly: true,
    render: ({ sha256 }) =>
      sha256 ? (
        <Tooltip title={`sha256:${sha256}`} interactive>
          <span style={{ font: '0.8125rem monospace' }}>
            {shortenDigest(sha256)}
          </span>
        </Tooltip>
      ) : (
        '–'
      ),
  };
  const columns: Array<Column<Artifact>> = [
    {
      title: t('workload.artifacts.file'),
      width: '40%',
      render: artifact => <FileCell artifact={artifact} />,
    },
    {
      title: t('workload.artifacts.step'),
      width: '18%',
      render: ({ nodeId, step }) => (
        <TruncatedText text={stepTitles?.get(nodeId) ?? step} />
      ),
    },
    {
      title: t('workload.artifacts.size'),
      width: '10%',
      render: ({ bytes }) => (bytes === undefined ? '–' : formatBytes(bytes)),
    },
    ...(artifacts.some(({ sha256 }) => sha256) ? [digest] : []),
    {
      title: t('workload.artifacts.actions'),
      align: 'right',
      render: artifact => <Actions {...props} artifact={artifact} />,
    },
  ];
  return (
    <DataTable
      label={t('workload.artifacts.files')}
      columns={columns}
      rows={artifacts}
      getKey={getArtifactKey}
    />
  );
};

function FileCell({ artifact }: { artifact: Artifact }) {
  const t = useText();
  const { title, packedIn: archive, problem, note } = artifact;
  return (
    <>
      <TruncatedText text={getArtifactPath(artifact)} />
      <Muted small>
        {title && <TruncatedText text={title} />}
        {archive && (
          <TruncatedText text={t('workload.artifacts.packedIn', { archive })} />
        )}
        {problem ?? note}
      </Muted>
    </>
  );
}

function Actions({
  artifact,
  onView,
  onShowFiles,
}: Props & { artifact: Artifact }) {
  const t = useText();
  const file = getArtifactPath(artifact);
  return (
    <>
      {artifact.view !== 'download' && (
        <Button
          size="small"
          color="primary"
          aria-label={t('workload.artifacts.viewNamed', { file })}
          onClick={() => onView(artifact)}
        >
          {t('workload.artifacts.view')}
        </Button>
      )}
      {artifact.contents === 'skipped' && (
        <Button
          size="small"
          color="primary"
          aria-label={t('workload.artifacts.showFilesNamed', { archive: file })}
          onClick={() => onShowFiles(artifact)}
        >
          {t('workload.artifacts.showFiles')}
        </Button>
      )}
      {!artifact.problem && <DownloadButton artifact={artifact} />}
      <ArgoLink url={artifact.argoUrl} />
    </>
  );
}
