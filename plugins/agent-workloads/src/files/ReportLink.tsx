import type { MouseEvent, ReactNode } from 'react';
import { Link } from '@backstage/core-components';
import { useText } from '../shared/hooks/useText';
import { safeDecodeUri, isRelative } from './artifacts';
import { useReportFile } from './useReportFile';

/** A link in a report: to a part of it, to the page of a stored file, or to another site. */
export const ReportLink = (props: {
  id?: string;
  href?: string;
  children?: ReactNode;
}) => {
  const { id, href = '', children } = props;
  const t = useText();
  const stored = useReportFile(href);
  if (href.startsWith('#'))
    return (
      <a id={id} href={href} onClick={scrollToAnchor}>
        {children}
      </a>
    );
  return stored || !isRelative(href) ? (
    <Link to={stored?.page ?? href} target="_blank">
      {children}
    </Link>
  ) : (
    <>
      {children}
      {href && ` ${t('workload.artifacts.linkElsewhere')}`}
    </>
  );
};

/** Scrolls to a heading or a footnote. The address stays, because the page can show several reports. */
function scrollToAnchor(event: MouseEvent<HTMLAnchorElement>): void {
  event.preventDefault();
  const { currentTarget: link } = event;
  const anchor = safeDecodeUri(link.hash.slice(1));
  const targets = link
    .closest('article')
    ?.querySelectorAll('h1, h2, h3, h4, h5, h6, [id]');
  [...(targets ?? [])]
    .find(
      ({ id, textContent }) =>
        id.endsWith(anchor) ||
        normalizeAnchor(textContent ?? '') === normalizeAnchor(anchor),
    )
    ?.scrollIntoView();
}

/** Tools write `Sales by day` in several ways, e.g. `#sales-by-day`. */
function normalizeAnchor(text: string): string {
  return text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
}
