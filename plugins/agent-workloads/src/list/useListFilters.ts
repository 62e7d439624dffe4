import { useCallback, useMemo } from 'react';
import { useSearchParams } from 'react-router-dom';
import { parseFilters, type ListFilters, toSearchParams } from './listFilters';

/** The filters of the list. The URL stores them. */
export function useListFilters(): [
  ListFilters,
  (filters: ListFilters, options?: { replace: boolean }) => void,
] {
  const [params, setParams] = useSearchParams();
  const filters = useMemo(() => parseFilters(params), [params]);
  const setFilters = useCallback(
    (next: ListFilters, options?: { replace: boolean }) =>
      setParams(toSearchParams(next), options),
    [setParams],
  );
  return [filters, setFilters];
}
