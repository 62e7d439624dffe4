import { LinkButton, type LinkButtonProps } from '@backstage/core-components';

/** A link that looks like a button. Screen readers announce it as a link, because it leads to another page. */
export const ButtonLink = (props: LinkButtonProps) => (
  <LinkButton {...props} role="link" />
);
