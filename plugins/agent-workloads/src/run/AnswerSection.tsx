import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { findReport } from '../files/artifacts';
import { ReportView } from '../files/ReportView';
import { useArtifacts } from '../files/useStoredFile';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { Section } from '../shared/components/Section';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useWorkloadRef } from '../shared/hooks/useWorkloadRef';
import type { AttemptProps } from './AttemptProps';

const useStyles = makeStyles({
  answer: {
    fontSize: '1rem',
    '& article > :first-child': { marginTop: 0 },
    '& article > :last-child': { marginBottom: 0 },
  },
});

/** The first paragraph of the report of a completed attempt. Nothing if it has no report. */
export const AnswerSection = ({ workload, attempt }: AttemptProps) => {
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const { uid } = useWorkloadRef();
  const { data: files, error } = useArtifacts(workload, attempt);
  if (!files)
    return (
      error && (
        <ErrorAlert
          title={t('workload.artifacts.reportFailed')}
          error={error}
          gutterBottom
        />
      )
    );
  // Evidence says what the agent wanted to do, and not how the run ended.
  const report = findReport(
    files.filter(({ artifact }) => artifact !== 'evidence'),
  );
  if (!report) return null;
  const reportLink = links.workload(workload, 'artifacts', {
    ...(uid && { uid }),
    attempt,
  });
  return (
    <Section
      title={t('workload.answer.title')}
      aside={<Link to={reportLink}>{t('workload.answer.whole')}</Link>}
    >
      <div className={classes.answer}>
        <ReportView report={report} artifacts={files} onlyLead />
      </div>
    </Section>
  );
};
