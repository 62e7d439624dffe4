import { CodeSnippet } from '@backstage/core-components';

/** Commands to copy. */
export const CommandSnippet = ({
  commands,
}: {
  commands: readonly string[];
}) => (
  <CodeSnippet
    text={commands.join('\n')}
    language="text"
    showCopyCodeButton
    wrapLongLines
    // The button stands above the text.
    customStyle={{ paddingRight: 56 }}
  />
);
