import { makeStyles } from '@material-ui/core/styles';
import { toneColor, toneTint } from '../theme/toneColors';
import { formatInvisible, INVISIBLE } from '../format/characters';

const INVISIBLE_OR_TABS = new RegExp(
  INVISIBLE.source.replace('(', '(\\t+|'),
  'u',
);
/** More elements in one line would freeze the page. The rest is still spelled out. */
export const MAX_MARKED_PARTS = 200;

export const useMarkStyles = makeStyles(theme => ({
  mark: {
    borderRadius: 3,
    color: toneTint(theme, 'waiting'),
    background: toneColor(theme, 'waiting'),
  },
}));

/** A text whose invisible characters are spelled out. */
export const VisibleText = ({ text }: { text: string }) => {
  const { mark } = useMarkStyles();
  return <>{markInvisible(text, mark)}</>;
};

export function markInvisible(
  text: string,
  className: string,
  tabsClass?: string,
) {
  return text
    .split(tabsClass ? INVISIBLE_OR_TABS : INVISIBLE)
    .map((part, index) => {
      if (index % 2 === 0) return part;
      if (index > MAX_MARKED_PARTS) return formatInvisible(part);
      if (part.startsWith('\t'))
        return (
          <span key={index} className={tabsClass}>
            {part}
          </span>
        );
      return (
        <mark key={index} className={className}>
          {formatInvisible(part)}
        </mark>
      );
    });
}
