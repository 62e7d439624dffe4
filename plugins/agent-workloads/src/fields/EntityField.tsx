import { useEffect, useRef } from 'react';
import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { PeoplePicker } from '../shared/components/PeoplePicker';
import type { PeopleFilter } from '../shared/format/people';
import { Readable } from '../shared/components/Readable';
import { useOwnGroup } from '../shared/hooks/usePeople';
import { frameOf } from './fieldProps';

type Options = {
  catalogFilter?: PeopleFilter[number];
  /** Starts with the group of the user. */
  ownGroup?: boolean;
};

/** Selects entities by their names. The value is a ref, or a list of refs if the schema says so. */
export const EntityField = (
  props: FieldExtensionComponentProps<string | string[], Options>,
) => {
  const { schema, uiSchema, formData = [], onChange } = props;
  const { catalogFilter = {}, ownGroup = false } = uiSchema['ui:options'] ?? {};
  const group = useOwnGroup();
  const isDone = useRef(!ownGroup || props.formData !== undefined);
  useEffect(() => {
    if (isDone.current || !group) return;
    isDone.current = true;
    onChange(group);
  });
  const { helperText, error, ...frame } = frameOf(props, { title: props.name });
  return (
    <Readable>
      <PeoplePicker
        {...frame}
        help={helperText}
        isWrong={error}
        value={[formData].flat()}
        filter={[catalogFilter]}
        onChange={refs =>
          onChange(schema.type === 'array' ? refs : refs.at(-1))
        }
      />
    </Readable>
  );
};
