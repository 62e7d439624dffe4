import { makeStyles } from '@material-ui/core/styles';
import { useFilterValues } from './useFilterValues';
import type { ListFilters, Facet } from './listFilters';
import { useText } from '../shared/hooks/useText';
import { ValuePicker } from '../shared/components/ValuePicker';

const useStyles = makeStyles(theme => ({
  // The two buttons of a picker leave little room for its value. On a phone, it fills the line.
  chosen: {
    minWidth: 280,
    [theme.breakpoints.down('xs')]: { minWidth: '100%' },
  },
}));

type FilterProps = {
  className?: string;
  filters: ListFilters;
  onChange(changes: Partial<ListFilters>): void;
};

/** Filters with values from the server. */
export const FacetFilters = ({
  names,
  ...props
}: FilterProps & { names: readonly Facet[] }) => (
  <>
    {names.map(name => (
      <FacetFilter key={name} name={name} {...props} />
    ))}
  </>
);

function FacetFilter(props: FilterProps & { name: Facet }) {
  const { name, className, filters, onChange } = props;
  const t = useText();
  const classes = useStyles();
  const { options, search, refetch } = useFilterValues(name, filters.archived);
  // With a single cluster there is nothing to choose.
  if (name === 'cluster' && !filters.cluster && options.length < 2) return null;
  return (
    <ValuePicker
      className={[className, filters[name] ? classes.chosen : ''].join(' ')}
      label={t(`list.filter.${name}`)}
      value={filters[name]}
      options={options}
      search={search}
      onOpen={refetch}
      onChange={value => onChange({ [name]: value })}
    />
  );
}
