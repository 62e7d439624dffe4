import { Link } from '@backstage/core-components';
import { TruncatedText } from './TruncatedText';

/** Touch targets need 24 pixels, and the line below can have a link too. */
const STYLE = { display: 'block', lineHeight: '24px', fontWeight: 600 };

/** The title of a row, on at most two lines. */
export const TitleLink = ({ title, to }: { title: string; to: string }) => (
  <TruncatedText text={title} lines={2}>
    <Link to={to} style={STYLE}>
      {title}
    </Link>
  </TruncatedText>
);
