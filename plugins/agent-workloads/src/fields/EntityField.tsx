import { useRef } from 'react';
import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { PeoplePicker } from '../shared/components/PeoplePicker';
import type { PeopleFilter } from '../shared/format/people';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useMissingEntities } from '../shared/hooks/useMissingEntities';
import { useOwnGroup } from '../shared/hooks/usePeople';
import { useText } from '../shared/hooks/useText';
import { getTextFieldProps } from './fieldProps';
import { useDefaultApprovers } from './useDefaultApprovers';
import { useDerivedValue } from './useDerivedValue';

type Options = {
  catalogFilter?: PeopleFilter[number];
  /** Also offers every signed-in user, as `*`. */
  everybody?: boolean;
  /** Starts with the group of the user. */
  ownGroup?: boolean;
  /** Starts with `agentWorkloads.defaults.approvers`. A field for one entity stays empty if there are several. */
  defaultApprovers?: boolean;
};

/** Selects entities by their names. The value is a ref, or a list of refs if the schema says so. */
export const EntityField = (
  props: FieldExtensionComponentProps<string | string[], Options>,
) => {
  const { schema, uiSchema, formData = [], onChange } = props;
  const {
    catalogFilter = {},
    everybody,
    ownGroup,
    defaultApprovers,
  } = uiSchema['ui:options'] ?? {};
  const t = useText();
  const value = [formData].flat().filter(Boolean);
  // A template's default can name a group that this catalog doesn't have. Only full refs can be looked up.
  const missing = useMissingEntities(value.filter(ref => /:.+\//.test(ref)));
  const group = useOwnGroup();
  const approvers = useDefaultApprovers(defaultApprovers);
  const getInitialValue = () => {
    if (!defaultApprovers) return ownGroup ? group : undefined;
    if (schema.type === 'array')
      return approvers.length > 0 ? approvers : undefined;
    return approvers.length === 1 ? approvers[0] : undefined;
  };
  const hadValue = useRef(false);
  // The form fills a required list with empty items.
  hadValue.current ||= value.length > 0;
  useDerivedValue(
    props,
    (!hadValue.current && getInitialValue()) || props.formData,
  );
  const { helperText, error, ...inputProps } = getTextFieldProps(props, {
    title: props.name,
  });
  return (
    <AccessibleTheme>
      <PeoplePicker
        {...inputProps}
        help={helperText}
        isInvalid={error}
        value={value}
        withEverybody={everybody}
        filter={[catalogFilter]}
        onChange={refs =>
          onChange(schema.type === 'array' ? refs : refs.at(-1))
        }
      />
      {missing?.map(ref => (
        <div key={ref}>
          <StatusLabel plain sentence tone="waiting">
            {t('fields.notInCatalog', { ref })}
          </StatusLabel>
        </div>
      ))}
    </AccessibleTheme>
  );
};
