import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import Box from '@material-ui/core/Box';
import Button from '@material-ui/core/Button';
import Chip from '@material-ui/core/Chip';
import { PeoplePicker } from '../shared/components/PeoplePicker';
import { ValuePicker } from '../shared/components/ValuePicker';
import { useText } from '../shared/hooks/useText';
import { ComponentFilters } from './ComponentFilters';
import { COMPONENTS } from './useComponents';

/** Selects the components that a pipeline works on. The first one is tried first. */
export const ComponentPicker = (props: {
  value: readonly string[];
  isSingle: boolean;
  problem?: string;
  onChange(refs: string[]): void;
}) => {
  const { value, isSingle, problem, onChange } = props;
  const t = useText();
  const add = (refs: string[]) =>
    onChange(isSingle ? refs : [...value, ...refs]);
  const without = (ref: string) => value.filter(other => other !== ref);
  const sorted = [...value].sort();
  const selected = t('launch.targets.selected', { count: value.length });
  return (
    <>
      <PeoplePicker
        label={t('launch.targets.title')}
        help={t(`launch.targets.${isSingle ? 'helpSingle' : 'help'}`)}
        problem={problem}
        filter={[COMPONENTS]}
        value={[]}
        excludedRefs={value}
        onChange={add}
      />
      {!isSingle && <ComponentFilters selected={value} onAdd={add} />}
      {value.length > 0 && (
        <div role="group" aria-label={selected}>
          <strong>{selected}</strong>{' '}
          <Button size="small" onClick={() => onChange([])}>
            {t('launch.targets.clear')}
          </Button>
          <Box maxHeight={176} overflow="auto" mt={0.5}>
            {sorted.map(ref => (
              <Chip
                key={ref}
                size="small"
                label={
                  <EntityDisplayName entityRef={ref} hideIcon disableTooltip />
                }
                onDelete={() => onChange(without(ref))}
              />
            ))}
          </Box>
        </div>
      )}
      {value.length > 1 && (
        <ValuePicker
          label={t('launch.targets.first')}
          value={value[0]}
          options={sorted.map(ref => ({
            value: ref,
            label: ref.replace(/^component:(default\/)?/, ''),
          }))}
          onChange={ref => ref && onChange([ref, ...without(ref)])}
        />
      )}
    </>
  );
};
