import { useState } from 'react';
import Box from '@material-ui/core/Box';
import Button from '@material-ui/core/Button';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { Notice } from '../shared/components/Notice';
import { ValuePicker } from '../shared/components/ValuePicker';
import { useText } from '../shared/hooks/useText';
import { MAX_TARGETS } from './targets';
import { FACETS, useFacets, useMatches } from './useComponents';

/** Adds all components with an owner, system, type or tag. */
export const ComponentFilters = (props: {
  selected: readonly string[];
  onAdd(refs: string[]): void;
}) => {
  const t = useText();
  const [filter, setFilter] = useState<Record<string, string>>({});
  const [wasOpened, setOpened] = useState(false);
  const facets = useFacets(wasOpened);
  const matches = useMatches(filter);
  const failed = [facets, matches].find(({ error }) => error);
  const { refs = [], total = 0 } = matches.data ?? {};
  const added = refs.filter(ref => !props.selected.includes(ref));
  const fits =
    Math.max(total, props.selected.length + added.length) <= MAX_TARGETS;
  return (
    <>
      <Box
        display="grid"
        gridTemplateColumns="repeat(auto-fit, minmax(140px, 1fr))"
        gridGap={12}
      >
        {FACETS.map(([name, field]) => (
          <ValuePicker
            key={name}
            label={t(`launch.targets.by.${name}`)}
            value={filter[field]}
            options={facets.data?.[field] ?? []}
            onOpen={() => setOpened(true)}
            onChange={value => {
              const { [field]: _, ...others } = filter;
              setFilter(value ? { ...others, [field]: value } : others);
            }}
          />
        ))}
      </Box>
      {failed?.error && (
        <ErrorAlert error={failed.error} onRetry={failed.refetch} />
      )}
      {matches.data && (
        <Notice
          severity={fits ? 'info' : 'warning'}
          action={
            fits &&
            added.length > 0 && (
              <Button color="inherit" onClick={() => props.onAdd(added)}>
                {' '}
                {t('launch.targets.add', { count: added.length })}{' '}
              </Button>
            )
          }
        >
          {t('launch.targets.matches', { count: total })}{' '}
          {!fits && t('launch.targets.narrow', { max: String(MAX_TARGETS) })}
        </Notice>
      )}
    </>
  );
};
