import type { ReactNode } from 'react';
import { OneLine } from '../shared/components/OneLine';
import { TitleLink } from '../shared/components/TitleLink';

export type RowLinesProps = {
  title: string;
  to: string;
  /** Who launched it, and the like. They move up beside the title if there are `details`. */
  facts?: ReactNode;
  /** What tells the row from others with its title, such as its values. */
  details?: ReactNode;
  /** Ends the second line, such as why the run failed. Only a narrow row gives it a line of its own. */
  note?: ReactNode;
};

/** The two lines of a row. */
export const RowLines = ({
  title,
  to,
  facts,
  details,
  note,
}: RowLinesProps) => (
  <>
    <div style={{ display: 'flex', alignItems: 'baseline', columnGap: 12 }}>
      <div style={{ minWidth: 0 }}>
        <TitleLink title={title} to={to} lines={1} />
      </div>
      {details && <OneLine style={{ flex: '1 1 0' }}>{facts}</OneLine>}
    </div>
    <div style={{ display: 'flex', flexWrap: 'wrap', columnGap: 12 }}>
      <OneLine style={{ flex: '1 1 200px' }}>{details || facts}</OneLine>
      {note && (
        <div
          style={{ flex: '1 1 200px', minWidth: 0, maxWidth: 'max-content' }}
        >
          {note}
        </div>
      )}
    </div>
  </>
);
