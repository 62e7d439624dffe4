/** A form's answers by field. */
export type Answers = Readonly<Record<string, unknown>>;

/** What matters here of the schema of a form, a page or a field. */
export interface FormPart {
  title?: string;
  type?: string;
  enum?: unknown[];
  enumNames?: string[];
  default?: unknown;
  properties?: Record<string, FormPart>;
  dependencies?: Record<string, { oneOf?: FormPart[] }>;
  allOf?: FormPart[];
  items?: FormPart;
}

/** A field whose answer is different. An empty text stands for no answer. */
export interface Change {
  /** The field on the page, e.g. `act`. */
  field: string;
  title: string;
  before: string;
  after: string;
}

/** The words for answers that are no texts. */
export interface AnswerWords {
  yes: string;
  no: string;
}

type Shown = { title: string; text: string };

/** Compares two sets of answers as people see them: only fields that the form shows, with its own titles. */
export function listChanges(
  pages: readonly FormPart[],
  [before, after]: readonly [Answers, Answers],
  words: AnswerWords,
): Change[] {
  const textsOf = (answers: Answers) =>
    new Map(pages.flatMap(page => shownIn(page, answers, words)));
  const [old, next] = [textsOf(before), textsOf(after)];
  return [...new Map([...next, ...old])].flatMap(([path, { title }]) => {
    const texts = {
      before: old.get(path)?.text ?? '',
      after: next.get(path)?.text ?? '',
    };
    const [field = ''] = path.split('/');
    return texts.before === texts.after ? [] : [{ field, title, ...texts }];
  });
}

const isAnswers = (value: unknown): value is Answers =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function shownIn(
  part: FormPart,
  answers: Answers,
  words: AnswerWords,
  prefix = '',
): Array<[string, Shown]> {
  return fieldsOf(part, answers).flatMap(([name, field]) => {
    const path = prefix + name;
    const { title = name, items, properties } = field;
    const value = answers[name];
    if (properties)
      return shownIn(field, isAnswers(value) ? value : {}, words, `${path}/`);
    if (!items?.properties)
      return [[path, { title, text: textOf(field, value, words) }]];
    const rows = Array.isArray(value) ? value.filter(isAnswers) : [];
    const names = rows.map((row, at) => String(row.name ?? at + 1));
    return [
      // The order counts, too.
      [path, { title, text: names.join(', ') }],
      ...rows.map((row, at): [string, Shown] => {
        const { name: _, ...rest } = row;
        const text = shownIn(items, rest, words)
          .filter(([, shown]) => shown.text !== '')
          .map(([, shown]) => `${shown.title}: ${shown.text}`)
          .join('\n');
        const rowTitle = `${items.title ?? title} ${names[at]}`;
        return [`${path}/${names[at]}`, { title: rowTitle, text }];
      }),
    ];
  });
}

/** The fields that the form shows for these answers. */
function fieldsOf(part: FormPart, answers: Answers): Array<[string, FormPart]> {
  const { properties = {}, allOf = [] } = part;
  const asked = [part, ...allOf]
    .flatMap(({ dependencies = {} }) => Object.entries(dependencies))
    .flatMap(([name, { oneOf = [] }]) =>
      oneOf.filter(branch =>
        branch.properties?.[name]?.enum?.includes(answers[name]),
      ),
    )
    .flatMap(branch => Object.entries(branch.properties ?? {}));
  return [
    ...Object.entries(properties),
    ...asked.filter(([name]) => !(name in properties)),
  ];
}

/** An emptied field has its default. */
function textOf(field: FormPart, answer: unknown, words: AnswerWords): string {
  const value = answer ?? field.default;
  if (field.type === 'boolean') return value === true ? words.yes : words.no;
  if (value === undefined || value === null) return '';
  if (Array.isArray(value)) return value.map(String).join(', ');
  if (typeof value === 'object') return JSON.stringify(value);
  return field.enumNames?.[field.enum?.indexOf(value) ?? -1] ?? String(value);
}

/** The lines of two texts that differ, without the equal ones before and after them. */
export function differentLines(one: string, other: string): [string, string] {
  const [a, b] = [one.split('\n'), other.split('\n')];
  const least = Math.min(a.length, b.length);
  let start = 0;
  while (start < least && a[start] === b[start]) start += 1;
  let end = 0;
  while (end < least - start && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  const cut = (lines: string[]) =>
    lines.slice(start, lines.length - end).join('\n');
  return [cut(a), cut(b)];
}
