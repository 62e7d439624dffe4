import { withoutTerminalCodes } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useMemo } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { Notice } from '../shared/components/Notice';
import { type Artifact, artifactTitle } from './artifacts';
import { formatJson } from './formatJson';
import { ArtifactImage } from './ArtifactImage';
import { CsvTable } from './CsvTable';
import { DiffView } from './diff/DiffView';
import { DownloadButton } from './DownloadButton';
import { LongText } from './LongText';
import { ReportView } from './ReportView';
import { StoredText } from './StoredText';
import { useArtifactText } from './useStoredFile';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles({ image: { width: '100%', display: 'block' } });

/** The content of a stored file, shown in a way that suits its type. Never runs any of it. */
export const StoredFile = (props: {
  artifact: Artifact;
  artifacts: readonly Artifact[];
}) => {
  const { artifact, artifacts } = props;
  const t = useText();
  const classes = useStyles();
  if (artifact.view === 'image') {
    return (
      <ArtifactImage
        artifact={artifact}
        alt={artifactTitle(artifact)}
        className={classes.image}
      />
    );
  }
  if (artifact.problem)
    return <Notice severity="info">{artifact.problem}</Notice>;
  if (artifact.view === 'download') return <UnknownFile artifact={artifact} />;
  return artifact.view === 'markdown' ? (
    <ReportView report={artifact} artifacts={artifacts} />
  ) : (
    <StoredText artifact={artifact} failed={t('workload.artifacts.viewFailed')}>
      {text => <Shown view={artifact.view} text={text} />}
    </StoredText>
  );
};

/** Signs that no text has: controls that are no space. */
const NO_TEXT = /[^\P{Cc}\s]/u;
/** Logs have it before each colour. */
const ESCAPE = '\u001b';

/** A file whose name tells nothing, e.g. `Makefile`. Its content decides whether people can read it here. */
function UnknownFile(props: { artifact: Artifact }) {
  const { artifact } = props;
  const t = useText();
  const { data, error } = useArtifactText(artifact);
  const isLoading = data === undefined && !error;
  const isText = data && !NO_TEXT.test(data.text.replaceAll(ESCAPE, ''));
  return isText || isLoading ? (
    <StoredText {...props} failed={t('workload.artifacts.viewFailed')}>
      {text => <LongText isCode text={withoutTerminalCodes(text)} />}
    </StoredText>
  ) : (
    <Notice severity="info" action={<DownloadButton {...props} />}>
      {t('workload.artifacts.onlyDownload')}
    </Notice>
  );
}

function Shown({ view, text }: { view: Artifact['view']; text: string }) {
  const t = useText();
  switch (view) {
    case 'csv':
      return <CsvTable text={text} />;
    case 'diff':
      return <DiffView text={text} />;
    case 'json':
      return <Json text={text} />;
    case 'html':
      return (
        <>
          <Notice severity="info">{t('workload.artifacts.htmlNote')}</Notice>
          <LongText isCode text={text} />
        </>
      );
    default:
      return <LongText text={withoutTerminalCodes(text)} />;
  }
}

function Json({ text }: { text: string }) {
  const t = useText();
  const json = useMemo(() => formatJson(text), [text]);
  return (
    <>
      {json === undefined && (
        <Notice severity="warning">{t('workload.artifacts.badJson')}</Notice>
      )}
      <LongText isCode text={json ?? text} />
    </>
  );
}
