/** The lines of packages/backend/src/index.ts that load the plugin and its modules. */
import { BACKEND } from './packageNames';

export const BACKEND_INDEX = 'packages/backend/src/index.ts';

/** Strings come first, because a URL looks like a comment. */
const STRING_OR_COMMENT =
  /(['"])(?:\\.|(?!\1)[^\\\n])*\1|`(?:\\.|[^\\`])*`|(\/\/.*|\/\*[^]*?\*\/)/g;
const OUR_STATEMENTS =
  /(?:^[ \t]*backend\.add\(\s*import\(\s*['"]@agent-workloads\/[^'"]+['"],?\s*\),?\s*\);?[ \t]*\n)+\n?/gm;

/** Replaces comments with spaces, so that the code keeps its positions. */
export const blankComments = (text: string): string =>
  text.replace(STRING_OR_COMMENT, (found, _, comment) =>
    comment ? found.replace(/./g, ' ') : found,
  );

/** Adds the packages that the file doesn't import yet, as Prettier writes them. */
export function withBackendLines(
  text: string,
  names: readonly string[],
): string {
  const code = blankComments(text);
  const lines = names
    .filter(name => !code.includes(`'${name}'`) && !code.includes(`"${name}"`))
    .map(name =>
      name === BACKEND
        ? `backend.add(\n  import('${name}'),\n);\n`
        : `backend.add(\n  import(\n    '${name}'\n  ),\n);\n`,
    )
    .join('');
  if (!lines) return text;
  const at = code.search(/^.*\bbackend\.start\(/m);
  if (at < 0)
    throw new Error(
      `The backend's index.ts does not call backend.start(). Add these lines yourself, and run this command again:\n\n${lines}`,
    );
  return `${text.slice(0, at)}${lines}\n${text.slice(at)}`;
}

export const withoutBackendLines = (text: string): string =>
  text.replace(OUR_STATEMENTS, '');
