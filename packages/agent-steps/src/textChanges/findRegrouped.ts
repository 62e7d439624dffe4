import type { SectionChange } from '../model/textChanges';
import { indexHeadings, type Section } from './splitSections';

interface Child extends Section {
  parent: string;
}

/** The sections that now stand under another heading, such as a feature that was "Coming soon". That is more than an order. */
export function findRegrouped(
  before: readonly Section[],
  after: readonly Section[],
): SectionChange[] {
  const [earlier, later] = [listChildren(before), listChildren(after)];
  const left = Map.groupBy(subtract(earlier, later), ({ text }) => text);
  const [inBefore, inAfter] = [indexHeadings(before), indexHeadings(after)];
  return subtract(later, earlier).flatMap(({ text, heading, parent }) => {
    const previous = left.get(text)?.shift()?.parent;
    if (previous === undefined) return [];
    const distance = (positions: Map<string, number>) =>
      (positions.get(parent) ?? NaN) - (positions.get(previous) ?? NaN);
    // If a parent is new, gone or has moved itself, the section stayed where it was, as the footer's headings do.
    if (!(distance(inBefore) * distance(inAfter) > 0)) return [];
    const passage = {
      prefix: 'under ',
      removed: `${previous} `,
      added: `${parent} `,
      suffix: '',
    };
    return { kind: 'moved', heading, passages: [passage] };
  });
}

function listChildren(sections: readonly Section[]): Child[] {
  let open: Section[] = [];
  return sections.flatMap(section => {
    open = open.filter(({ level }) => level > 0 && level < section.level);
    const parent = open.at(-1)?.heading;
    open.push(section);
    return parent ? { ...section, parent } : [];
  });
}

function subtract(children: Child[], others: Child[]): Child[] {
  const toKey = ({ parent, text }: Child) => `${parent}\n${text}`;
  const keys = new Set(others.map(toKey));
  return children.filter(child => !keys.has(toKey(child)));
}
