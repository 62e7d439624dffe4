import { lazy, memo, Suspense } from 'react';

/** Parsing crafted Markdown takes quadratic time, so longer texts stay as they are. */
const MAX_LENGTH = 4000;

// The old frontend system loads scaffolder fields with the host's main bundle, which shouldn't get the parser.
const Markdown = lazy(async () => ({
  default: (await import('./DescriptionMarkdown')).DescriptionMarkdown,
}));

/** The description of a template or a parameter. */
export const Description = memo(
  (props: {
    text: string;
    /** Without paragraphs and links, for a table's row or an option. */
    inline?: boolean;
  }) =>
    props.text.length > MAX_LENGTH ? (
      <>{props.text}</>
    ) : (
      <Suspense fallback={props.text}>
        <Markdown {...props} />
      </Suspense>
    ),
);
