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
    // Leave space for the copy button, which overlays the text.
    customStyle={{ paddingRight: 56 }}
  />
);
