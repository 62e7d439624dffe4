import Alert, { type AlertProps } from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import { type ReactNode, forwardRef } from 'react';
import { BulletList } from './BulletList';

export type NoticeProps = Omit<AlertProps, 'ref'> & {
  /** A list below the text. */
  items?: readonly ReactNode[];
  gutterBottom?: boolean;
};

/** A message in a colored box. */
export const Notice = forwardRef<HTMLDivElement, NoticeProps>(
  ({ title, items, gutterBottom, style, children, ...rest }, ref) => (
    <Alert
      {...rest}
      ref={ref}
      style={{
        overflowWrap: 'anywhere',
        ...(gutterBottom && { marginBottom: 16 }),
        ...style,
      }}
    >
      {title && <AlertTitle>{title}</AlertTitle>}
      {children}
      {items && <BulletList items={items} />}
    </Alert>
  ),
);
