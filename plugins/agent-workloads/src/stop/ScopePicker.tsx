import { ErrorAlert } from '../shared/components/ErrorAlert';
import { ValuePicker } from '../shared/components/ValuePicker';
import { useText } from '../shared/hooks/useText';
import { type ScopeKind, useScopeOptions } from './useScopeOptions';

/** Selects what to stop. The value is `cluster/namespace`, or `cluster/namespace/pipeline`. */
export function ScopePicker({
  kind,
  ...picker
}: {
  kind: ScopeKind;
  value?: string;
  onChange(value: string | undefined): void;
}) {
  const t = useText();
  const { first, search } = useScopeOptions(kind);
  return (
    <>
      <ValuePicker
        {...picker}
        required
        label={t(`stop.pick.${kind}`)}
        options={first.data?.items ?? []}
        search={search}
      />
      {first.error && (
        <ErrorAlert error={first.error} onRetry={first.refetch} />
      )}
    </>
  );
}
