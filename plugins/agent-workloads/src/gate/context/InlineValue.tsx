import { type CSSProperties, useState } from 'react';
import Link from '@material-ui/core/Link';
import { MarkedValue } from '../../shared/components/MarkedValue';
import { useText } from '../../shared/hooks/useText';

const MAX_LENGTH = 80;
const END_LENGTH = 30;
/** A value of this length moves to the next line as a whole, instead of breaking at a hyphen. */
const MAX_UNBROKEN = 24;

// The background shows where a value ends, because it can contain commas.
const CODE: CSSProperties = {
  padding: '0 3px',
  borderRadius: 3,
  background: 'rgba(128, 128, 128, 0.15)',
  fontSize: '0.8125rem',
  whiteSpace: 'pre-wrap',
  overflowWrap: 'anywhere',
};

/** A value within a line. A long one keeps both ends, because images and URLs differ at their end. */
export const InlineValue = ({ value }: { value: string }) => {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  if (value === '') return <i>{t('gate.proposal.empty')}</i>;
  const letters = [...value];
  const isLong = letters.length > MAX_LENGTH;
  const shown =
    isLong && !isOpen
      ? [...letters.slice(0, END_LENGTH), '…', ...letters.slice(-END_LENGTH)]
      : letters;
  return (
    <>
      <code
        style={{
          ...CODE,
          display: letters.length > MAX_UNBROKEN ? 'inline' : 'inline-block',
        }}
      >
        <bdi>
          <MarkedValue value={shown.join('')} />
        </bdi>
      </code>
      {isLong && (
        <>
          {' '}
          <Link
            component="button"
            color="inherit"
            underline="always"
            style={{ font: 'inherit', verticalAlign: 'baseline' }}
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {isOpen
              ? t('gate.context.showLess')
              : t('gate.context.showAll', { count: 1 })}
          </Link>
        </>
      )}
    </>
  );
};
