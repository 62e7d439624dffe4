import Checkbox from '@material-ui/core/Checkbox';

/** The chosen rows, by their IDs. */
export type Selection = {
  chosen: ReadonlySet<string>;
  onChoose(ids: ReadonlySet<string>): void;
};

/** Selects one row of a table, or several. */
export function RowCheckbox(
  props: Selection & { label: string; ids: string[] },
) {
  const { chosen, ids } = props;
  const others = [...chosen].filter(id => !ids.includes(id));
  return (
    <Checkbox
      size="small"
      color="primary"
      style={{ padding: 4 }}
      disabled={ids.length === 0}
      checked={ids.length > 0 && ids.every(id => chosen.has(id))}
      inputProps={{ 'aria-label': props.label }}
      onChange={(_, checked) =>
        props.onChoose(new Set(checked ? [...others, ...ids] : others))
      }
    />
  );
}
