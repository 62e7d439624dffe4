import LinearProgress from '@material-ui/core/LinearProgress';

export function UpdateProgress({
  label,
  done,
  total,
}: {
  label: string;
  done: number;
  total: number;
}) {
  return (
    <div style={{ flex: '1 1 200px' }}>
      <div role="status" style={{ marginBottom: 8 }}>
        {label}
      </div>
      <LinearProgress
        aria-label={label}
        variant={total > 0 ? 'determinate' : 'indeterminate'}
        value={total > 0 ? (100 * done) / total : undefined}
      />
    </div>
  );
}
