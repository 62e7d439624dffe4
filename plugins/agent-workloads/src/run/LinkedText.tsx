import { Link } from '@backstage/core-components';
import { splitWebAddresses } from './splitWebAddresses';

/** Text in which web addresses are links. */
export const LinkedText = ({ text }: { text: string }) => (
  <>
    {splitWebAddresses(text).map((part, index) =>
      part.isAddress ? (
        <Link key={index} to={part.text} noTrack>
          {part.text}
        </Link>
      ) : (
        part.text
      ),
    )}
  </>
);
