import { useEffect, useState } from 'react';
import { typedUrls } from '../launch/launchForm';
import { urlProblems } from '../launch/launchProblems';
import { UrlListField } from '../launch/UrlListField';
import { usePipelines } from '../shared/hooks/usePipelines';
import { Readable } from '../shared/components/Readable';
import { formatProblem } from '../form/formatProblem';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, placeOf } from './fieldProps';
import { takesPages } from './pipelinesIn';

/** URLs for the agent, one per row. Pasted lines become separate rows. The value has no empty rows. */
export const UrlsField = (props: FieldProps<string[]>) => {
  const { formData = [], onChange, rawErrors } = props;
  const t = useText();
  // If the template requires at least one URL, the form starts with `[undefined]`.
  const given = formData.filter(url => url !== undefined);
  const [rows, setRows] = useState(given.length > 0 ? given : ['']);
  const problems = urlProblems(rows);
  const { items = [] } = usePipelines().data ?? {};
  const isAsked = takesPages(items, placeOf(props));
  // After a change of the pipeline, remove the pages of the one before. The backend would refuse them.
  useEffect(() => {
    if (!isAsked && given.length > 0) onChange([]);
  });
  if (!isAsked) return <Readable>{t('fields.urls.none')}</Readable>;
  return (
    <Readable>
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
          onChange(typedUrls(next));
        }}
      />
    </Readable>
  );
};
