import Skeleton from '@material-ui/lab/Skeleton';
import type { ReactNode } from 'react';
import { ButtonRow } from '../shared/components/ButtonRow';
import { TitleLink } from '../shared/components/TitleLink';

/** An item of a `DividedList`: a linked title with details below it. */
export const ListRow = (props: {
  title: string;
  to: string;
  start?: ReactNode;
  end: ReactNode;
  children?: ReactNode;
}) => (
  <li style={{ display: 'flex', alignItems: 'start' }}>
    {props.start}
    <ButtonRow gap={12} style={{ flex: 1, minWidth: 0, alignItems: 'start' }}>
      <div style={{ flex: '1 1 240px', minWidth: 0 }}>
        <TitleLink title={props.title} to={props.to} />
        {props.children}
      </div>
      {props.end}
    </ButtonRow>
  </li>
);

/** The placeholder for a list or a table while it loads. */
export const ListSkeleton = () => (
  <div style={{ padding: '0 16px' }}>
    {[0, 1, 2, 3, 4, 5].map(row => (
      <Skeleton key={row} height={64} />
    ))}
  </div>
);
