import { Fragment } from 'react';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import { EntityLink } from './EntityLink';
import { LocalTime } from './Times';

/** Finds full entity refs of users and groups in a text, and times as the backend writes them. */
const REF = /\b((?:user|group):[a-z0-9_.-]+\/[a-z0-9_.-]*[a-z0-9])/gi;
const TIME = /\b(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)/g;

/** Text in which refs of users and groups are links with their names, and times are local. */
export const RefText = (props: {
  text: string;
  /** Shows only the names, for text inside a control. */
  withoutLinks?: boolean;
}) => (
  <>
    {props.text.split(REF).map((part, at) => (
      // `split` with a capture group puts every ref at an odd index.
      <Fragment key={at}>
        {at % 2 === 1 ? toName(part, props.withoutLinks) : withTimes(part)}
      </Fragment>
    ))}
  </>
);

/**
 * A message of the portal. After a colon, it quotes what a person or a program wrote, so that part stays as it is.
 */
export const QuotingText = ({ text }: { text: string }) => {
  const [own = ''] = /^.*?(?=: |$)/s.exec(text) ?? [];
  return (
    <>
      <RefText text={own} />
      {text.slice(own.length)}
    </>
  );
};

function toName(ref: string, withoutLink = false) {
  return withoutLink ? (
    <EntityDisplayName entityRef={ref} hideIcon disableTooltip />
  ) : (
    <EntityLink entityRef={ref} />
  );
}

function withTimes(text: string) {
  return text
    .split(TIME)
    .map((part, at) =>
      at % 2 === 1 ? <LocalTime key={at} at={part} /> : part,
    );
}
