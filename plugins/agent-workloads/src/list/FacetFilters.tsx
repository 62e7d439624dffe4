import { useFilterValues } from './useFilterValues';
import { getEntityName } from '../shared/format/format';
import type { ListFilters, Facet } from './listFilters';
import { useText } from '../shared/hooks/useText';
import { ValuePicker } from '../shared/components/ValuePicker';

/** Filters with values from the server. */
export const FacetFilters = (props: {
  names: readonly Facet[];
  className?: string;
  filters: ListFilters;
  onChange(changes: Partial<ListFilters>): void;
}) => {
  const { names, className, filters, onChange } = props;
  const t = useText();
  const [values, refetch] = useFilterValues(filters.archived);
  const options = {
    owner: values.owners.map(value => ({ value, label: getEntityName(value) })),
    pipeline: values.pipelines.map(({ name, title = name }) => ({
      value: name,
      label: title,
    })),
    namespace: values.namespaces.map(value => ({ value, label: value })),
    cluster: values.clusters.map(value => ({ value, label: value })),
  };
  // With a single cluster there is nothing to choose.
  const shown = names.filter(
    name => name !== 'cluster' || filters.cluster || options.cluster.length > 1,
  );
  return (
    <>
      {shown.map(name => (
        <ValuePicker
          key={name}
          className={className}
          label={t(`list.filter.${name}`)}
          value={filters[name]}
          options={options[name]}
          onOpen={refetch}
          onChange={value => onChange({ [name]: value })}
        />
      ))}
    </>
  );
};
