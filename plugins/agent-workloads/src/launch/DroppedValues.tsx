import { maskByName } from '../form/secretValues';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { toHeadline } from '../shared/format/headline';
import { useText } from '../shared/hooks/useText';

export type DroppedValue = readonly [label: string, value: string];

/** Names the values that a form was given and won't send. */
export const DroppedValues = ({
  values,
}: {
  values: readonly DroppedValue[];
}) => {
  const t = useText();
  if (values.length === 0) return null;
  return (
    <Notice
      severity="warning"
      title={t('launch.dropped.title')}
      items={values.map(([label, value]) => (
        // A template or its link can have a number here.
        <RefText
          text={`${label}: ${
            toHeadline(maskByName(label, String(value))) ||
            t('launch.dropped.empty')
          }`}
        />
      ))}
    >
      {t('launch.dropped.text')}
    </Notice>
  );
};
