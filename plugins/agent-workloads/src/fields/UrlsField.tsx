import { useEffect, useState } from 'react';
import { DroppedValues } from '../launch/DroppedValues';
import { normalizeUrls } from '../launch/launchForm';
import { getUrlProblems } from '../launch/getLaunchProblems';
import { UrlListField } from '../launch/UrlListField';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { formatProblem } from '../form/formatProblem';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, getLinkedValues } from './fieldProps';
import { acceptsTargetUrls } from './filterPipelines';
import { useLinkedPipelines } from './useLinkedPipelines';

/** URLs for the agent, one per row. Pasted lines become separate rows. The value has no empty rows. */
export const UrlsField = (props: FieldProps<string[]>) => {
  const { formData = [], onChange, rawErrors } = props;
  const t = useText();
  // If the template requires at least one URL, the form starts with `[undefined]`.
  const given = formData.filter(url => url !== undefined);
  const [rows, setRows] = useState(given.length > 0 ? given : ['']);
  const problems = getUrlProblems(rows);
  const { items = [] } = useLinkedPipelines(getLinkedValues(props)).data ?? {};
  const needsUrls = acceptsTargetUrls(items, getLinkedValues(props));
  const urls = normalizeUrls(rows);
  // The backend would reject URLs for a pipeline that takes none. They return with one that does.
  useEffect(() => {
    if (!needsUrls && given.length > 0) onChange([]);
    if (needsUrls && given.length === 0 && urls.length > 0) onChange(urls);
  });
  if (!needsUrls)
    return (
      <AccessibleTheme>
        {t('fields.urls.none')}
        <DroppedValues
          values={urls.map((url, at) => [
            t('launch.form.url', { n: String(at + 1) }),
            url,
          ])}
        />
      </AccessibleTheme>
    );
  return (
    <AccessibleTheme>
      <UrlListField
        urls={rows}
        getProblem={field =>
          // Report an empty list only when the user continues.
          field === 'targetUrls' && rawErrors.length === 0
            ? undefined
            : formatProblem(t, problems[field])
        }
        onChange={next => {
          setRows(next);
          onChange(normalizeUrls(next));
        }}
      />
    </AccessibleTheme>
  );
};
