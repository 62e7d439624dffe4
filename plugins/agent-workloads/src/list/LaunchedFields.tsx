import { useState } from 'react';
import { isAge, type ListFilters } from './listFilters';
import { FormField } from '../form/FormField';
import { useText } from '../shared/hooks/useText';

const CHOICES = ['any', '24h', '7d', '30d', 'days'] as const;
type Choice = (typeof CHOICES)[number];

const getPeriod = ({ since, until }: ListFilters): Choice => {
  if (isAge(since) && !until) {
    return since;
  }
  return since || until ? 'days' : 'any';
};

/** Filters by when the latest attempt began: a recent period, or between two days. */
export const LaunchedFields = (props: {
  filters: ListFilters;
  className: string;
  onChange(change: Pick<ListFilters, 'since' | 'until'>): void;
}) => {
  const { filters, className, onChange } = props;
  const t = useText();
  const [isCustomRange, setCustomRange] = useState(false);
  const known = getPeriod(filters);
  const choice = known === 'any' && isCustomRange ? 'days' : known;
  const choose = (next: string) => {
    setCustomRange(next === 'days');
    onChange({ since: isAge(next) ? next : undefined, until: undefined });
  };
  return (
    <>
      <FormField
        className={className}
        label={t('list.filter.launched')}
        value={choice}
        options={CHOICES.map(each => [
          each,
          t(`list.filter.launchedOptions.${each}`),
        ])}
        onChange={choose}
      />
      {choice === 'days' &&
        (['since', 'until'] as const).map(bound => (
          <FormField
            key={bound}
            type="date"
            className={className}
            label={t(`list.filter.${bound}`)}
            value={filters[bound] ?? ''}
            onChange={day =>
              onChange({
                since: filters.since,
                until: filters.until,
                [bound]: day || undefined,
              })
            }
          />
        ))}
    </>
  );
};
