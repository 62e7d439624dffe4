import ReactMarkdown, { type Components, type Options } from 'react-markdown';
import rehypeRaw from 'rehype-raw';
import rehypeSanitize, { defaultSchema } from 'rehype-sanitize';
import remarkGfm from 'remark-gfm';
import { makeStyles } from '@material-ui/core/styles';
import { AUTO_DIRECTION } from '../shared/theme/createAccessibleTheme';
import { DiffView } from './diff/DiffView';
import { keepLead, type MarkdownNode, getNodeText } from './keepLead';
import { ReportLink } from './ReportLink';
import { ReportImage } from './ReportImage';
import {
  showDirections,
  showHiddenHtml,
  showHiddenMarkdown,
} from './showHiddenText';

const useStyles = makeStyles(theme => ({
  markdown: {
    maxWidth: 940,
    overflowWrap: 'anywhere',
    '& p, & li, & blockquote, & h1, & h2, & h3, & h4, & td, & th':
      AUTO_DIRECTION,
    // Links need more than a colour to stand out from the text around them.
    '& a': { color: theme.palette.link, textDecoration: 'underline' },
    // A larger area to click for links that stand alone.
    '& p > a': { display: 'inline-block', padding: '3px 0' },
    '& blockquote': {
      margin: theme.spacing(1.5, 0),
      paddingInlineStart: theme.spacing(1.5),
      borderInlineStart: `3px solid ${theme.palette.divider}`,
    },
    '& pre': {
      margin: theme.spacing(1.5, 0),
      padding: theme.spacing(1),
      border: `1px solid ${theme.palette.divider}`,
      borderRadius: theme.shape.borderRadius,
      whiteSpace: 'pre-wrap',
    },
    '& h1': { fontSize: '1.5rem', marginTop: 0 },
    '& h2': { fontSize: '1.2rem' },
    '& h3': { fontSize: '1rem' },
    '& td, & th': {
      padding: theme.spacing(0.75, 1.25),
      border: `1px solid ${theme.palette.border}`,
      lineHeight: 1.4,
      // Words and numbers stay whole. The table scrolls instead.
      overflowWrap: 'normal',
      wordBreak: 'normal',
    },
    '& tr, & th': { background: theme.palette.background.paper },
    '& tr:nth-child(odd)': { background: theme.palette.background.default },
    '& table': {
      borderCollapse: 'collapse',
      display: 'block',
      overflowX: 'auto',
      maxWidth: '100%',
    },
  },
}));

/** A single tilde is a range, as in 3~5 days, and not strikethrough. */
const REMARK: NonNullable<Options['remarkPlugins']> = [
  [remarkGfm, { singleTilde: false }],
  () => showAllCells,
];

const REMARK_WHOLE = [...REMARK, () => showHiddenMarkdown];
const REMARK_LEAD = [...REMARK, () => keepLead];

const { attributes } = defaultSchema;
const REHYPE: Options['rehypePlugins'] = [
  () => showHiddenHtml,
  [rehypeRaw, { tagfilter: true }],
  () => showDirections,
  [
    rehypeSanitize,
    {
      ...defaultSchema,
      // The class of a code block names its language.
      attributes: { ...attributes, code: ['className'] },
    },
  ],
];

/** Matches cells long enough to hold a sentence or a URL. */
const LONG_CELL = /[^]{31}|\S{20}/;

const COMPONENTS: Components = {
  a: ReportLink,
  img: ReportImage,
  // Colours for syntax would make comments faint, and those are often the warnings.
  pre: ({ node, children }) => {
    const [code] = node.children;
    const isDiff =
      code?.type === 'element' &&
      String(code.properties?.className) === 'language-diff';
    return isDiff ? (
      <DiffView text={getNodeText(node).replace(/\n+$/, '')} />
    ) : (
      <pre>{children}</pre>
    );
  },
  // The first letter decides the side of bullets and of the first column.
  ol: ({ start, children }) => (
    <ol dir="auto" start={start}>
      {children}
    </ol>
  ),
  ul: ({ children }) => <ul dir="auto">{children}</ul>,
  table: ({ children }) => <table dir="auto">{children}</table>,
  // Beside columns that can't shrink, a sentence would get one line for each word. A long address would push the next column out of sight.
  td: ({ node, isHeader: _, style, ...cell }) => (
    <td
      {...cell}
      style={
        LONG_CELL.test(getNodeText(node))
          ? { ...style, minWidth: 130, overflowWrap: 'anywhere' }
          : style
      }
    />
  ),
};

/** Sanitized Markdown of an agent. */
export const Markdown = ({
  text,
  onlyLead,
}: {
  text: string;
  onlyLead?: boolean;
}) => (
  <article className={useStyles().markdown}>
    <ReactMarkdown
      remarkPlugins={onlyLead ? REMARK_LEAD : REMARK_WHOLE}
      rehypePlugins={REHYPE}
      components={COMPONENTS}
      // The sanitizer checks links.
      transformLinkUri={null}
    >
      {text}
    </ReactMarkdown>
  </article>
);

/**
 * Keeps the rows of a ragged table as they are. With `align`, every row is cut
 * or padded to the header's width, which loses text after a pipe in code, and
 * can freeze the page if the header is very wide.
 */
function showAllCells(part: MarkdownNode & { align?: unknown[] }): void {
  const lengths = new Set(part.children?.map(row => row.children?.length));
  if (part.type === 'table' && lengths.size > 1) delete part.align;
  part.children?.forEach(showAllCells);
}
