import {
  formatHidden,
  splitHiddenCharacters,
} from '../format/hiddenCharacters';
import { MAX_MARKED_PARTS, useMarkStyles } from './VisibleText';

/** The value of a parameter, with marks for white space around it and for invisible characters. */
export const MarkedValue = ({ value }: { value: string }) => (
  <>
    {splitHiddenCharacters(value).map(({ text, isHidden }, index) => {
      if (!isHidden) return text;
      const name = formatHidden(text);
      return index > MAX_MARKED_PARTS ? name : <Mark key={index} name={name} />;
    })}
  </>
);

// Only marks attach the style sheet, because a gate can have thousands of values.
function Mark({ name }: { name: string }) {
  return <mark className={useMarkStyles().mark}>{name}</mark>;
}
