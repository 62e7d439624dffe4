import { Link } from '@backstage/core-components';
import { TruncatedText } from './TruncatedText';

/** Touch targets need 24 pixels, and the line below can have a link too. */
const STYLE = { display: 'block', lineHeight: '24px', fontWeight: 600 };

const ONE_LINE = { ...STYLE, overflow: 'hidden', textOverflow: 'ellipsis' };

/** The title of a row, on at most two lines. */
export const TitleLink = ({
  title,
  to,
  lines = 2,
}: {
  title: string;
  to: string;
  lines?: 1 | 2;
}) => (
  <TruncatedText text={title} lines={lines}>
    <Link to={to} style={lines === 1 ? ONE_LINE : STYLE}>
      {title}
    </Link>
  </TruncatedText>
);
