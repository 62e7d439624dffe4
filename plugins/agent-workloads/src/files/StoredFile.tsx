import { withoutTerminalCodes } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useMemo } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { Notice } from '../shared/components/Notice';
import { type Artifact, getArtifactTitle } from './artifacts';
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
        alt={getArtifactTitle(artifact)}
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
    <StoredText
      artifact={artifact}
      errorTitle={t('workload.artifacts.viewFailed')}
    >
      {text => <TextContent view={artifact.view} text={text} />}
    </StoredText>
  );
};

/** Control characters other than whitespace indicate a binary file. */
const CONTROL_CHARACTER = /[^\P{Cc}\s]/u;
/** Starts an ANSI color code, so it is allowed in text files. */
const ESCAPE = '\u001b';

/** A file of unknown type, such as `Makefile`. It is shown inline if its content is text. */
function UnknownFile(props: { artifact: Artifact }) {
  const { artifact } = props;
  const t = useText();
  const { data, error } = useArtifactText(artifact);
  const isLoading = data === undefined && !error;
  const isText =
    data &&
    'text' in data &&
    !CONTROL_CHARACTER.test(
      withoutTerminalCodes(data.text).replaceAll(ESCAPE, ''),
    );
  return isText || isLoading ? (
    <StoredText {...props} errorTitle={t('workload.artifacts.viewFailed')}>
      {text => <LongText isCode text={withoutTerminalCodes(text)} />}
    </StoredText>
  ) : (
    <Notice severity="info" action={<DownloadButton {...props} />}>
      {t('workload.artifacts.onlyDownload')}
    </Notice>
  );
}

function TextContent({ view, text }: { view: Artifact['view']; text: string }) {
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
