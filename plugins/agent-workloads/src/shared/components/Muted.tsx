import { useTheme } from '@material-ui/core/styles';
import type { HTMLAttributes } from 'react';

type Props = HTMLAttributes<HTMLElement> & {
  as?: 'span' | 'div' | 'p' | 'i' | 'del' | 'dt';
  small?: boolean;
};

/** Secondary text. It has no style sheet, because a gate can have thousands. */
export const Muted = ({ as: Tag = 'span', small, style, ...rest }: Props) => (
  <Tag
    {...rest}
    style={{
      color: useTheme().palette.text.secondary,
      overflowWrap: 'anywhere',
      ...(small && { fontSize: '0.75rem' }),
      ...style,
    }}
  />
);
