import { makeStyles } from '@material-ui/core/styles';
import type { AutocompleteProps } from '@material-ui/lab/Autocomplete';
import type { OptionSearch } from './useOptionSearch';
import { useText } from './useText';

const useStyles = makeStyles(theme => ({
  // A listbox may contain only options.
  listbox: {
    '&[aria-description]': { paddingBottom: 0 },
    '&[aria-description]::after': {
      content: 'attr(aria-description)',
      display: 'block',
      padding: theme.spacing(1, 2),
      borderTop: `1px solid ${theme.palette.divider}`,
      color: theme.palette.text.secondary,
      fontSize: '0.8125rem',
    },
  },
}));

type SearchProps = Pick<
  AutocompleteProps<unknown, false, false, false>,
  | 'loading'
  | 'loadingText'
  | 'noOptionsText'
  | 'ListboxProps'
  | 'onInputChange'
  | 'onClose'
> & { classes: { listbox: string } };

/** Connects an Autocomplete to a search, and says if its options are incomplete. */
export function useSearchProps(
  search: Omit<OptionSearch<unknown>, 'items'> | undefined,
  noOptionsText: string,
): SearchProps {
  const t = useText();
  const classes = useStyles();
  const failure =
    search?.error &&
    t('list.filter.searchFailed', { message: search.error.message });
  const note = failure ?? (search?.hasMore ? t('list.filter.more') : undefined);
  return {
    classes,
    loading: search?.isLoading,
    loadingText: t('list.filter.searching'),
    noOptionsText: note ?? noOptionsText,
    ListboxProps: { 'aria-description': note },
    onInputChange: (_, text, reason) =>
      search?.setText(reason === 'input' ? text : ''),
    // The input doesn't change if the user has typed the whole label.
    onClose: (_, reason) => {
      if (reason === 'select-option') search?.setText('');
    },
  };
}
