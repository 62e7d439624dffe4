import { useEffect, useRef, useState } from 'react';
import FormHelperText from '@material-ui/core/FormHelperText';
import FormLabel from '@material-ui/core/FormLabel';
import {
  ownParameters,
  parameterField,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DroppedValues } from '../launch/DroppedValues';
import { listDroppedParameters } from '../launch/listDroppedValues';
import { ParameterList } from '../launch/ParameterList';
import { getParameterProblem } from '../form/getParameterProblem';
import { getParameterValue } from '../form/getParameterValue';
import { toSubmittedValue } from '../form/toSubmittedValue';
import { Await } from '../shared/components/Await';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { formatProblem } from '../form/formatProblem';
import { useText } from '../shared/hooks/useText';
import {
  type FieldProps,
  getTextFieldProps,
  getLinkedValues,
} from './fieldProps';
import { findSelectedPipeline } from './filterPipelines';
import { useLinkedPipelines } from './useLinkedPipelines';

/** Values by parameter name. All are texts, as in Argo. */
export type ParameterValues = Record<string, string>;

/** Parameters of the chosen pipeline. The value contains only fields that are filled in. */
export const ParametersField = (props: FieldProps<ParameterValues>) => {
  const t = useText();
  const { label, helperText } = getTextFieldProps(props, {
    title: t('fields.parameters.title'),
    help: t('launch.field.parameters.description'),
  });
  return (
    <AccessibleTheme>
      <fieldset style={{ border: 0, margin: 0, padding: 0, minWidth: 0 }}>
        <FormLabel component="legend">{label}</FormLabel>
        {helperText && <FormHelperText>{helperText}</FormHelperText>}
        <Await
          query={useLinkedPipelines(getLinkedValues(props))}
          errorTitle={t('fields.pipeline.failed')}
          skeleton={120}
        >
          {({ items }) => {
            const pipeline = findSelectedPipeline(
              items,
              getLinkedValues(props),
            );
            return pipeline ? (
              <Parameters {...props} pipeline={pipeline} />
            ) : (
              t('fields.parameters.first')
            );
          }}
        </Await>
      </fieldset>
    </AccessibleTheme>
  );
};

function Parameters(
  props: FieldProps<ParameterValues> & { pipeline: PipelineView },
) {
  const { pipeline, formData: values = {}, rawErrors, onChange } = props;
  const t = useText();
  const [typed, setTyped] = useState(values);
  const parametersByName = new Map(
    ownParameters(pipeline).map(each => [each.name, each]),
  );
  const change = (next: ParameterValues) => {
    setTyped(next);
    onChange(
      Object.fromEntries(
        Object.entries(next).flatMap(([name, value]) => {
          const parameter = parametersByName.get(name);
          return parameter
            ? [[name, toSubmittedValue(parameterField(parameter), value)]]
            : [];
        }),
      ),
    );
  };
  const preselected = Object.fromEntries(
    [...parametersByName.values()].flatMap(({ name, preselected: value }) =>
      value === undefined ? [] : [[name, value]],
    ),
  );
  // They are filled in only once, so that people can clear them.
  const applied = useRef('{}');
  // The backend would refuse parameters that the pipeline doesn't have. They stay in `typed`, and return with a pipeline that has them.
  useEffect(() => {
    const key = JSON.stringify(preselected);
    if (
      applied.current !== key ||
      Object.keys({ ...typed, ...values }).some(
        name => parametersByName.has(name) !== Object.hasOwn(values, name),
      )
    )
      change({ ...preselected, ...values, ...typed });
    applied.current = key;
  });
  return (
    <div style={{ display: 'grid', gap: 16 }}>
      <DroppedValues values={listDroppedParameters(pipeline, typed)} />
      {parametersByName.size === 0 && t('fields.parameters.none')}
      <ParameterList
        pipeline={pipeline}
        values={typed}
        getProblem={name => {
          const parameter = parametersByName.get(name);
          const value = getParameterValue(typed, name);
          // Report missing values only when the user continues, not at the start.
          const isSilent = value === '' && rawErrors.length === 0;
          return parameter && !isSilent
            ? formatProblem(t, getParameterProblem(parameter, value))
            : undefined;
        }}
        onChange={change}
      />
    </div>
  );
}
