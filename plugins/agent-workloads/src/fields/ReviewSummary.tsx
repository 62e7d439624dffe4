import { useListedEnvironment } from '../shared/hooks/useEnvironments';
import { hasOnlyRefs, listRefs } from './entityTitles';
import { type FieldProps, getLinkedValues } from './fieldProps';
import { findSelectedPipeline } from './filterPipelines';
import { useDerivedValue } from './useDerivedValue';
import { useLinkedPipelines } from './useLinkedPipelines';
import { useTitles } from './useTitles';

type Rows = Record<string, unknown>;

const isRows = (value: unknown): value is Rows =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const listTexts = (value: unknown): string[] =>
  [value].flat().filter(each => typeof each === 'string');

/** The review shows each item of a list on its own line, and collapses ordinary spaces. */
const toLines = (text: string): string[] =>
  text
    .split('\n')
    .map(line =>
      line.replace(/^\s+|^$/, blank => '\u00a0'.repeat(blank.length || 1)),
    );

/**
 * Renders nothing. Its value has the answers that its schema's properties name, such as `act.command`, in the form in
 * which the review should show them: titles instead of IDs, and a text with its lines. It leaves out those that read
 * well as they are.
 */
export function ReviewSummary(props: FieldProps<string[] | Rows>) {
  const { schema, formContext } = props;
  const paths = Object.keys(schema.properties ?? {});
  const linked = getLinkedValues(props);
  const { cluster = '', namespace = '' } = linked;
  const environment = useListedEnvironment({ cluster, namespace });
  const pipelines = useLinkedPipelines(
    paths.includes('pipeline') ? linked : {},
  );
  const known: Rows = {
    namespace: environment?.title,
    pipeline: findSelectedPipeline(pipelines.data?.items ?? [], linked)?.title,
  };
  const read = (path: string) =>
    path
      .split('.')
      .reduce<unknown>(
        (value, name) => (isRows(value) ? value[name] : undefined),
        formContext?.formData,
      );
  const addTitles = useTitles(
    paths.map(read).flatMap(listTexts).filter(hasOnlyRefs),
  );
  const format = (value: unknown): unknown => {
    if (isRows(value)) {
      const entries = Object.entries(value);
      return entries.some(([, each]) => format(each))
        ? Object.fromEntries(
            entries.map(([key, each]) => [key, format(each) ?? each]),
          )
        : undefined;
    }
    const texts = listTexts(value);
    if (listRefs(texts).length > 0 && texts.every(hasOnlyRefs))
      return texts.map(addTitles).join(', ');
    return texts.some(text => text.includes('\n'))
      ? texts.flatMap(toLines)
      : undefined;
  };
  const rows = paths.flatMap(path => {
    const shown = known[path] ?? format(read(path));
    return shown ? [[path, shown]] : [];
  });
  useDerivedValue(props, Object.fromEntries(rows));
  return null;
}
