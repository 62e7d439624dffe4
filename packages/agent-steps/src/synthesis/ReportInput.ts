import type { ActionResults } from '../baseline/applyActions';
import type { PriceHistory } from '../baseline/priceHistory';
import type { Approval } from '../model/approval';
import type { CapturesFile } from '../model/captures';
import type { FactsFile } from '../model/facts';
import type { PagesFile } from '../model/pages';
import type { ModelUsage } from '../ports';
import type { Summary } from './summary';
import type { TextSelection } from './textBudget';

export const CSV_FILE = 'prices.csv';
export const CHART_FILE = 'price-history.png';

/** All data of a report. */
export interface ReportInput {
  jobId: string;
  objective: string;
  feedback: string;
  crawl: PagesFile;
  facts: FactsFile;
  captures: CapturesFile;
  /** Screenshots that the model received. */
  imagesShown: string[];
  imagesRefused: number;
  /** The text that the model received. Undefined if it gave no answer. */
  selection?: TextSelection;
  /** The model refused a request with more text. */
  isSizeRefused?: boolean;
  summary: Summary;
  /** The name that the model was asked by, which may be a gateway's alias. */
  model: string;
  usage?: ModelUsage;
  /** Undefined if the run had no gate. */
  approval: Approval | undefined;
  result: ActionResults;
  /** Undefined until the series has two published runs. */
  history?: PriceHistory;
  /** Whether the pipeline stores the CSV file and the chart. */
  hasAttachments: boolean;
  workflowUid: string;
  /** sha256 of the input artifacts, by name. */
  digests: Record<string, string>;
}
