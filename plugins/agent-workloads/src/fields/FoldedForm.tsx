import { useRef } from 'react';
import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';
import { isEqual } from '../shared/isEqual';
import { ArgoNamespaceLink } from './ArgoNamespaceLink';
import { ExplicitChoice } from './ExplicitChoice';
import { type FormSources, isChange, readLinkedValues } from './fieldProps';
import { findForbiddenChanges, isApplied } from './findForbiddenChanges';
import { Fold, useReveal } from './Fold';
import { type FormField, listFormFields, matchesPath } from './listFormFields';
import { formatManagerNotice, HasManagerNoticeContext } from './managerNotice';
import { useExistingResource } from './useExistingResource';
import { useMergedChanges } from './useMergedChanges';
import { useTypedValue } from './useTypedValue';
import { RestrictedDelivery } from './RestrictedDelivery';
import { useEnvironments } from '../shared/hooks/useEnvironments';

type Options = FormSources & {
  heading?: string;
  changeHeading?: string;
  fixedFields?: string[];
  argoNamespaceAfter?: string;
  folds?: Array<{ title: string; fields: string[] }>;
};
type Props = FieldExtensionComponentProps<FormField['formData'], Options>;

/**
 * These fields derive their value from the title, and expand their section
 * themselves if that fails.
 */
const NAME_FIELDS: unknown[] = [
  'AgentWorkloadNamespaceName',
  'AgentWorkloadPipelineName',
];

const useStyles = makeStyles(theme => ({
  page: { maxWidth: 720, margin: '0 auto', overflowWrap: 'anywhere' },
  heading: { marginBottom: theme.spacing(3) },
  folds: { marginBottom: theme.spacing(2) },
  problem: { margin: theme.spacing(-1, 0, 2.5) },
  field: {
    '& > div > div': { display: 'flex', flexDirection: 'column' },
    // A field that shows nothing takes no space.
    '& > div > div:not(:empty)': { marginBottom: theme.spacing(2.5) },
  },
}));

/**
 * Lays out a template step: the ungrouped fields, then the collapsible
 * sections, then the list of changes.
 */
export const FoldedForm = (props: Props) => {
  const options: Options = props.uiSchema['ui:options'] ?? {};
  const { folds = [], fixedFields = [], basisField } = options;
  const classes = useStyles();
  const t = useText();
  const answers = props.formData ?? {};
  const linked = readLinkedValues(answers, options);
  const isChanging = isChange(linked);
  const existing = useExistingResource(
    isChanging ? linked : {},
    options.pipelineField !== undefined,
  ).data?.existing;
  const form = existing?.form;
  const notice = existing && formatManagerNotice(t, existing);
  const problems = findForbiddenChanges(t, form, answers);
  const heading = (isChanging && options.changeHeading) || options.heading;
  const onChange = useMergedChanges(props);
  const fields = listFormFields(
    { ...props, onChange },
    folds.flatMap(fold => fold.fields),
    props.registry.schemaUtils,
  ).filter(({ path }) => !(isChanging && fixedFields.includes(path)));
  const isEnvironment = fields.some(
    ({ uiSchema }) => uiSchema['ui:field'] === 'AgentWorkloadNamespaceName',
  );
  const applyRefusal = useEnvironments({ limit: 1 }, { enabled: isEnvironment })
    .data?.createRefusal;
  const page = { ...props, registry: usePageRegistry(props.registry) };
  const findFold = ({ path }: FormField) =>
    folds.find(fold => fold.fields.some(each => matchesPath(each, path)));
  const unfolded = fields.filter(field => !findFold(field));
  const renderInput = (field: FormField) => (
    <Field page={page} field={field} className={classes.field} />
  );
  const renderChoice = (field: FormField) => {
    if (isEnvironment && applyRefusal && field.path === 'delivery')
      return (
        <RestrictedDelivery field={field} cluster={linked.cluster}>
          {renderInput}
        </RestrictedDelivery>
      );
    return fixedFields.includes(field.path) &&
      field.uiSchema['ui:widget'] === 'radio' ? (
      <ExplicitChoice field={field}>{renderInput}</ExplicitChoice>
    ) : (
      renderInput(field)
    );
  };
  const renderField = (field: FormField) => (
    <div key={field.path}>
      {renderChoice(field)}
      {field.path === options.argoNamespaceAfter && (
        <ArgoNamespaceLink {...linked} />
      )}
      {problems.has(field.path) && <Problem text={problems.get(field.path)} />}
    </div>
  );
  return (
    <AccessibleTheme>
      <div className={classes.page}>
        {heading && (
          <Typography variant="h5" component="h3" className={classes.heading}>
            {heading}
          </Typography>
        )}
        {isEnvironment && applyRefusal && (
          <Alert severity="info" className={classes.problem}>
            <RefText text={`${applyRefusal}. ${t('fields.withoutApplying')}`} />
          </Alert>
        )}
        {notice && (
          <Alert severity="warning" className={classes.problem}>
            <RefText text={notice} />
          </Alert>
        )}
        {form?.locked && isApplied(answers) && (
          <Problem text={form.refusal ?? t('fields.changes.notYours')} />
        )}
        {unfolded.filter(({ path }) => path !== basisField).map(renderField)}
        <div className={classes.folds}>
          {folds.map(fold => {
            const foldFields = fields.filter(field => findFold(field) === fold);
            return (
              foldFields.length > 0 && (
                <Fold key={fold.title} title={fold.title}>
                  {foldFields.map(renderField)}
                </Fold>
              )
            );
          })}
        </div>
        <HasManagerNoticeContext.Provider value>
          {unfolded.filter(({ path }) => path === basisField).map(renderField)}
        </HasManagerNoticeContext.Provider>
      </div>
    </AccessibleTheme>
  );
};

function Problem({ text = '' }: { text?: string }) {
  const classes = useStyles();
  useReveal(true);
  return (
    <Alert severity="error" className={classes.problem}>
      <RefText text={text} />
    </Alert>
  );
}

function ListTitle({ id, title }: { id: string; title: string }) {
  return (
    <Typography id={id} variant="body1" component="h4">
      {title}
    </Typography>
  );
}

function usePageRegistry(registry: Props['registry']): Props['registry'] {
  // Backstage copies the schema on every keystroke, and each field would compare all of it.
  const rootSchema = useRef(registry.rootSchema);
  if (!isEqual(rootSchema.current, registry.rootSchema))
    rootSchema.current = registry.rootSchema;
  return {
    ...registry,
    rootSchema: rootSchema.current,
    templates: { ...registry.templates, TitleFieldTemplate: ListTitle },
  };
}

/** Whether there's a message anywhere in the form's tree of errors. */
function hasErrors(errors: unknown): boolean {
  return (
    typeof errors === 'string' || Object.values(errors ?? {}).some(hasErrors)
  );
}

function Field(props: { page: Props; field: FormField; className: string }) {
  const { page, field } = props;
  const { SchemaField } = page.registry.fields;
  const isMissing =
    field.required === true &&
    field.formData === undefined &&
    !NAME_FIELDS.includes(field.uiSchema['ui:field']);
  useReveal(isMissing || hasErrors(field.errorSchema));
  const { handlers, ...input } = useTypedValue(field);
  // The context has all answers, so every field that gets it renders again on every keystroke.
  const needsAnswers =
    field.uiSchema['ui:field'] || field.schema.properties || field.schema.items;
  const formContext = needsAnswers
    ? page.formContext
    : { ...page.formContext, formData: undefined };
  return (
    <div className={props.className} {...handlers}>
      {SchemaField && (
        <SchemaField
          {...field}
          {...input}
          registry={{ ...page.registry, formContext }}
          formContext={formContext}
          disabled={page.disabled}
          readonly={page.readonly}
          onBlur={page.onBlur}
          onFocus={page.onFocus}
        />
      )}
    </div>
  );
}
