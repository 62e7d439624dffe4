import Skeleton from '@material-ui/lab/Skeleton';
import type { ReactNode } from 'react';
import { ButtonRow } from '../shared/components/ButtonRow';
import { TitleLink } from '../shared/components/TitleLink';

type FrameProps = {
  start?: ReactNode;
  end: ReactNode;
  /** Has the full width in every row. */
  footer?: ReactNode;
  children?: ReactNode;
};

/** An item of a `DividedList`, for content that has its own title. */
export const ListRowFrame = (props: FrameProps) => (
  <li style={{ display: 'flex', alignItems: 'start' }}>
    {props.start}
    <ButtonRow
      gap={12}
      style={{ flex: 1, minWidth: 0, alignItems: 'start', rowGap: 4 }}
    >
      <div style={{ flex: '1 1 240px', minWidth: 0 }}>{props.children}</div>
      {props.end}
      {props.footer && <div style={{ width: '100%' }}>{props.footer}</div>}
    </ButtonRow>
  </li>
);

/** An item of a `DividedList`: a linked title with details below it. */
export const ListRow = ({
  title,
  to,
  children,
  ...frame
}: FrameProps & { title: string; to: string }) => (
  <ListRowFrame {...frame}>
    <TitleLink title={title} to={to} />
    {children}
  </ListRowFrame>
);

/** The placeholder for a list or a table while it loads. */
export const ListSkeleton = () => (
  <div style={{ padding: '0 16px' }}>
    {[0, 1, 2, 3, 4, 5].map(row => (
      <Skeleton key={row} height={64} />
    ))}
  </div>
);
