/** A form's answers by field. */
export type Answers = Readonly<Record<string, unknown>>;

/** The subset of JSON Schema that is needed to compare answers. */
export interface SchemaNode {
  title?: string;
  type?: string;
  enum?: unknown[];
  enumNames?: string[];
  default?: unknown;
  properties?: Record<string, SchemaNode>;
  dependencies?: Record<string, { oneOf?: SchemaNode[] }>;
  allOf?: SchemaNode[];
  if?: { required?: string[]; properties?: object };
  then?: SchemaNode;
  items?: SchemaNode;
}

/** A field whose answer is different. An empty text stands for no answer. */
export interface Change {
  /** The field on the page, e.g. `act`. */
  field: string;
  title: string;
  before: string;
  after: string;
  /** The name of the list item that differs. */
  row?: string;
  /** Shown instead of the title and the values. */
  sentence?: string;
}

/** How to display boolean answers. */
export interface BooleanLabels {
  yes: string;
  no: string;
}

type DisplayedValue = { title: string; text: string; row?: string };

/** Compares two sets of answers as people see them: only fields that the form shows, with its own titles. */
export function listChanges(
  pages: readonly SchemaNode[],
  [before, after]: readonly [Answers, Answers],
  labels: BooleanLabels,
): Change[] {
  const toDisplayedValues = (answers: Answers) =>
    new Map(pages.flatMap(page => listDisplayedValues(page, answers, labels)));
  const [old, next] = [toDisplayedValues(before), toDisplayedValues(after)];
  return [...new Map([...next, ...old])].flatMap(([path, { title, row }]) => {
    const texts = {
      before: old.get(path)?.text ?? '',
      after: next.get(path)?.text ?? '',
    };
    const [field = ''] = path.split('/');
    return texts.before === texts.after
      ? []
      : [{ field, title, row, ...texts }];
  });
}

const isAnswers = (value: unknown): value is Answers =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const listRows = (value: unknown): Answers[] =>
  Array.isArray(value) ? value.filter(isAnswers) : [];

function listDisplayedValues(
  part: SchemaNode,
  answers: Answers,
  labels: BooleanLabels,
  prefix = '',
): Array<[string, DisplayedValue]> {
  return listVisibleFields(part, answers).flatMap(([name, field]) => {
    const path = prefix + name;
    const { title = name, items, properties } = field;
    const value = answers[name];
    if (properties)
      return listDisplayedValues(
        field,
        isAnswers(value) ? value : {},
        labels,
        `${path}/`,
      );
    if (!items?.properties)
      return [[path, { title, text: formatAnswer(field, value, labels) }]];
    const rows = listRows(value);
    const names = rows.map((row, at) => String(row.name ?? at + 1));
    return [
      // The order counts, too.
      [path, { title, text: names.join(', ') }],
      ...rows.map((row, at): [string, DisplayedValue] => {
        const { name: _, ...rest } = row;
        const text = listDisplayedValues(items, rest, labels)
          .filter(([, shown]) => shown.text !== '')
          .map(([, shown]) => `${shown.title}: ${shown.text}`)
          .join('\n');
        const rowTitle = `${items.title ?? title} ${names[at]}`;
        return [
          `${path}/${names[at]}`,
          { title: rowTitle, text, row: names[at] },
        ];
      }),
    ];
  });
}

/** The fields that the form shows for these answers. */
function listVisibleFields(
  part: SchemaNode,
  answers: Answers,
): Array<[string, SchemaNode]> {
  const { properties = {}, allOf = [] } = part;
  const dependentFields = [part, ...allOf]
    .flatMap(({ dependencies = {} }) => Object.entries(dependencies))
    .flatMap(([name, { oneOf = [] }]) =>
      oneOf.filter(branch =>
        branch.properties?.[name]?.enum?.includes(answers[name]),
      ),
    )
    .flatMap(branch => Object.entries(branch.properties ?? {}));
  // Only a condition on which answers exist is understood.
  const applies =
    !part.if?.properties &&
    part.if?.required?.every(name => answers[name] !== undefined);
  return [
    ...Object.entries({ ...properties, ...(applies && part.then?.properties) }),
    ...dependentFields.filter(([name]) => !(name in properties)),
  ];
}

/** An emptied field has its default. */
function formatAnswer(
  field: SchemaNode,
  answer: unknown,
  labels: BooleanLabels,
): string {
  const value = answer ?? field.default;
  if (field.type === 'boolean') return value === true ? labels.yes : labels.no;
  if (value === undefined || value === null) return '';
  if (Array.isArray(value)) return value.map(String).join(', ');
  if (typeof value === 'object') return JSON.stringify(value);
  return field.enumNames?.[field.enum?.indexOf(value) ?? -1] ?? String(value);
}

/** The lines of two texts that differ, without the equal ones before and after them. */
export function trimCommonLines(one: string, other: string): [string, string] {
  const [a, b] = [one.split('\n'), other.split('\n')];
  const minLength = Math.min(a.length, b.length);
  let start = 0;
  while (start < minLength && a[start] === b[start]) start += 1;
  let end = 0;
  while (end < minLength - start && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  const cut = (lines: string[]) =>
    lines.slice(start, lines.length - end).join('\n');
  return [cut(a), cut(b)];
}
