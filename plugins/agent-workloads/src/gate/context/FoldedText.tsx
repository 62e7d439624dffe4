import { type CSSProperties, useMemo, useState } from 'react';
import { withoutTerminalCodes } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Button from '@material-ui/core/Button';
import { LongText } from '../../files/LongText';
import { MarkedValue } from '../../shared/components/MarkedValue';
import { Muted } from '../../shared/components/Muted';
import { spellOutHidden } from '../../shared/format/hiddenCharacters';
import { useText } from '../../shared/hooks/useText';
import { toExcerpt } from './toExcerpt';

// No style sheet, because a gate can have thousands of values.
const CODE: CSSProperties = {
  margin: 0,
  fontFamily: 'monospace',
  fontSize: '0.8125rem',
  lineHeight: '20px',
  whiteSpace: 'pre-wrap',
  overflowWrap: 'anywhere',
};

/** A value or file as plain text. The middle of a long one is folded. */
export const FoldedText = (props: {
  text: string;
  /** Marks what can't be seen, because a step gets that too. */
  isValue?: boolean;
  isUnfolded?: boolean;
}) => {
  const { isValue, isUnfolded } = props;
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const plain = useMemo(() => withoutTerminalCodes(props.text), [props.text]);
  const text = useMemo(
    () => (isValue ? spellOutHidden(plain) : plain).trimEnd(),
    [plain, isValue],
  );
  const excerpt = useMemo(() => toExcerpt(text), [text]);
  if (props.text === '')
    return <Muted as="i">{t('gate.proposal.empty')}</Muted>;
  if (!excerpt || isUnfolded)
    return (
      <pre style={CODE}>{isValue ? <MarkedValue value={plain} /> : text}</pre>
    );
  return (
    <>
      {!isOpen && <pre style={CODE}>{excerpt.head}</pre>}
      <Button
        size="small"
        color="primary"
        variant="outlined"
        style={{ margin: '8px 0' }}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {isOpen
          ? t('gate.context.showLess')
          : t('gate.context.showAll', { count: excerpt.lines })}
      </Button>
      {isOpen ? (
        <LongText text={text} original={isValue ? plain : text} isCode />
      ) : (
        <pre style={CODE}>{excerpt.tail}</pre>
      )}
    </>
  );
};
