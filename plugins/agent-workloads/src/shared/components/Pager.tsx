import IconButton from '@material-ui/core/IconButton';
import ChevronLeftIcon from '@material-ui/icons/ChevronLeft';
import ChevronRightIcon from '@material-ui/icons/ChevronRight';
import FirstPageIcon from '@material-ui/icons/FirstPage';
import type { CursorPagination } from '../hooks/useCursorPagination';
import { useText } from '../hooks/useText';
import { ButtonRow } from './ButtonRow';
import { Muted } from './Muted';

/** Buttons to move between pages of a cursor. */
export const Pager = (props: {
  /** How many there are, in words. */
  total?: string;
  pagination: CursorPagination;
  /** The cursor of the next page. */
  next?: string;
}) => {
  const { total, pagination, next } = props;
  const t = useText();
  const buttons = [
    ['first', FirstPageIcon, pagination.first],
    ['previous', ChevronLeftIcon, pagination.previous],
    ['next', ChevronRightIcon, pagination.next(next)],
  ] as const;
  const hasPages = buttons.some(([, , onClick]) => onClick);
  if (!hasPages && !total) return null;
  return (
    <ButtonRow style={{ justifyContent: 'flex-end', padding: '4px 16px' }}>
      <Muted>{total}</Muted>
      {hasPages &&
        buttons.map(([name, Icon, onClick]) => (
          <IconButton
            key={name}
            size="small"
            aria-label={t(`list.${name}`)}
            disabled={!onClick}
            onClick={onClick}
          >
            <Icon />
          </IconButton>
        ))}
    </ButtonRow>
  );
};
