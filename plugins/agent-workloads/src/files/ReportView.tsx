import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { isHeavyMarkdown } from './heavyMarkdown';
import { LongText } from './LongText';
import { Markdown } from './Markdown';
import { StoredText } from './StoredText';
import { ReportContext, type ReportFiles } from './useReportFile';
import { withFrontMatterAsCode, unwrapMarkdownFence } from './wholeFence';

/** A stored Markdown file, sanitized, with its stored images. */
export const ReportView = (
  props: ReportFiles & {
    /** Shows only its first paragraph. */
    onlyLead?: boolean;
  },
) => {
  const { report, onlyLead } = props;
  const t = useText();
  return (
    <StoredText
      artifact={report}
      errorTitle={t('workload.artifacts.reportFailed')}
    >
      {text =>
        isHeavyMarkdown(text) ? (
          !onlyLead && (
            <>
              <Notice severity="info">{t('workload.artifacts.heavy')}</Notice>
              <LongText text={text} />
            </>
          )
        ) : (
          <ReportContext.Provider value={props}>
            <Markdown
              onlyLead={onlyLead}
              text={withFrontMatterAsCode(unwrapMarkdownFence(text))}
            />
          </ReportContext.Provider>
        )
      }
    </StoredText>
  );
};
