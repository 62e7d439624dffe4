export interface Section {
  /** 0 for the text above the first heading. */
  level: number;
  heading: string;
  /** The heading and its text in one line, so that other line breaks are no change. */
  text: string;
}

const HEADING = /^(#{1,6}) (.*)/;
const FENCE = /^(`{3,}|~{3,})/;
/** Its length follows the width of a table's columns. */
const RULE = /^(?=.*-)[-|: ]{3,}$/;

/** Splits a page's Markdown at its headings. */
export function splitSections(markdown: string): Section[] {
  let section: Section = { level: 0, heading: '', text: '' };
  const sections = [section];
  let isCode = false;
  for (const line of markdown.split('\n')) {
    const [, hashes, heading = ''] = HEADING.exec(line) ?? [];
    if (FENCE.test(line)) {
      isCode = !isCode;
    } else if (hashes && !isCode) {
      section = { level: hashes.length, heading, text: `${heading} —` };
      sections.push(section);
    } else if (!RULE.test(line)) {
      section.text += ` ${line}`;
    }
  }
  return sections
    .map(({ level, heading, text }) => ({
      level,
      heading: toPlainText(heading),
      text: toPlainText(text).replace(/ —$/, ''),
    }))
    .filter(({ text }) => text);
}

/** Drops escapes, bold type and invisible characters. */
function toPlainText(markdown: string): string {
  return markdown
    .replace(/\\(?=\|)|\*\*/g, '')
    .replace(/[\u00ad\u200b\u202a-\u202e\u2060-\u2069\ufeff]/g, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .normalize('NFC')
    .trim();
}
