import { stripVTControlCharacters } from 'node:util';

const START_LENGTH = 8_000;
const END_LENGTH = 32_000;

/** The start and the end of what a command prints, without terminal codes. */
export class OutputExcerpt {
  #start = '';
  #end = '';
  #length = 0;

  add(text: string): void {
    const room = START_LENGTH - this.#start.length;
    this.#start += text.slice(0, room);
    this.#end = (this.#end + text.slice(room)).slice(-END_LENGTH);
    this.#length += text.length;
  }

  toString(): string {
    const missing = this.#length - this.#start.length - this.#end.length;
    const marker =
      missing > 0
        ? `\n[Cut here. ${missing} characters are left out. The step's log has them.]\n`
        : '';
    // Line by line, because Node.js lets a code without its end run on into later lines.
    return (this.#start + marker + this.#end)
      .replace(/.+/g, line => stripVTControlCharacters(line))
      .trim();
  }
}
