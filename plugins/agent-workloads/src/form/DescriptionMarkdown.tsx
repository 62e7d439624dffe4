import type { ReactNode } from 'react';
import ReactMarkdown, { type Components } from 'react-markdown';
import remarkGfm from 'remark-gfm';
import { makeStyles } from '@material-ui/core/styles';
import { keepPlainText, type SyntaxNode } from './keepPlainText';

const useStyles = makeStyles(theme => ({
  description: {
    '& a': { color: theme.palette.link, textDecoration: 'underline' },
    '& > span + span': { marginTop: theme.spacing(0.5) },
  },
}));

const INLINE = ['strong', 'em', 'code'];

type Props = { children?: ReactNode };

const Block = ({ children }: Props) => (
  <span style={{ display: 'block' }}>{children}</span>
);
const Heading = ({ children }: Props) => (
  <Block>
    <strong>{children}</strong>
  </Block>
);
const List = (props: Props & { ordered: boolean; start?: number }) => (
  <span
    role="list"
    style={{
      display: 'block',
      paddingInlineStart: 20,
      listStyleType: props.ordered ? 'decimal' : 'disc',
      counterReset: `list-item ${(props.start ?? 1) - 1}`,
    }}
  >
    {props.children}
  </span>
);

/** A field's help is a paragraph, which can contain only inline elements. */
const COMPONENTS: Components = {
  p: Block,
  h2: Heading,
  h3: Heading,
  h4: Heading,
  h5: Heading,
  h6: Heading,
  ul: List,
  ol: List,
  li: ({ children }) => (
    <span role="listitem" style={{ display: 'list-item' }}>
      {children}
    </span>
  ),
  pre: ({ children }) => (
    <span style={{ display: 'block', whiteSpace: 'pre-wrap' }}>{children}</span>
  ),
  // A new tab keeps the form's input, including its secrets.
  a: ({ href, children }) => (
    <a href={href} target="_blank" rel="noopener noreferrer">
      {children}
    </a>
  ),
};

/** Markdown without HTML or images. */
export const DescriptionMarkdown = (props: {
  text: string;
  inline?: boolean;
}) => (
  <span className={useStyles().description}>
    <ReactMarkdown
      remarkPlugins={[
        remarkGfm,
        () => (tree: SyntaxNode) => keepPlainText(tree, props.text),
      ]}
      components={COMPONENTS}
      allowedElements={
        props.inline ? INLINE : [...INLINE, ...Object.keys(COMPONENTS), 'br']
      }
      unwrapDisallowed
    >
      {props.text}
    </ReactMarkdown>
  </span>
);
