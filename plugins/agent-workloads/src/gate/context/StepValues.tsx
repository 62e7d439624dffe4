import { Fragment } from 'react';
import { BulletList } from '../../shared/components/BulletList';
import { Muted } from '../../shared/components/Muted';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import { InlineValue } from './InlineValue';
import type { SuspendDetails } from './plainGate';

const SHOWN_STEPS = 3;
const SHOWN_ARGUMENTS = 8;
const SHOWN_VALUES = 12;
const PAGE_SIZE = 100;

type Step = NonNullable<SuspendDetails['next']>['afterApprove'][number];
type Argument = NonNullable<Step['arguments']>[number];

/** What an approval passes to a step, and to the steps inside it. Nothing for a step behind a later gate. */
export const StepValues = ({ step }: { step: Step }) => {
  const { arguments: own = [], steps = [], moreSteps } = step;
  const t = useText();
  const { shown, moreButton } = useShowMore(steps, PAGE_SIZE, SHOWN_STEPS);
  return (
    <>
      <ArgumentList items={own} />
      <BulletList
        items={shown.map(inner => (
          <>
            <bdi>{inner.name}</bdi>
            <ArgumentList items={inner.arguments} />
          </>
        ))}
      />
      {moreButton}
      {!moreButton && moreSteps !== undefined && (
        <Muted as="div">{t('gate.next.moreSteps', { count: moreSteps })}</Muted>
      )}
    </>
  );
};

function ArgumentList({ items }: { items: readonly Argument[] }) {
  const { shown, moreButton } = useShowMore(items, PAGE_SIZE, SHOWN_ARGUMENTS);
  return (
    <>
      {shown.map((argument, index) => (
        <ArgumentLine key={index} {...argument} />
      ))}
      {moreButton}
    </>
  );
}

function ArgumentLine({ name, values, moreValues, isOpen }: Argument) {
  const t = useText();
  const { shown, moreButton } = useShowMore(values, PAGE_SIZE, SHOWN_VALUES);
  return (
    <div>
      <Muted>
        <bdi>{name}</bdi>:
      </Muted>{' '}
      {shown.map((value, index) => (
        <Fragment key={index}>
          {index > 0 && ', '}
          <InlineValue value={value} />
        </Fragment>
      ))}
      {!moreButton && moreValues !== undefined && (
        <Muted> {t('gate.next.moreValues', { count: moreValues })}</Muted>
      )}
      {isOpen && (
        <i>
          {values.length > 0
            ? ` ${t('gate.next.alsoOpen')}`
            : t('gate.next.open')}
        </i>
      )}
      {moreButton}
    </div>
  );
}
