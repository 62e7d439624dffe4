import {
  catalogApiRef,
  entityPresentationApiRef,
} from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { signalApiRef } from '@backstage/plugin-signals-react';
import {
  type FieldExtensionComponentProps,
  scaffolderApiRef,
  type TemplateParameterSchema,
} from '@backstage/plugin-scaffolder-react';
import { Stepper } from '@backstage/plugin-scaffolder-react/alpha';
import type { JsonValue } from '@backstage/types';
import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';
import { type Changes, RecordedPortal } from '../../dev/RecordedPortal';
import { agentWorkloadsApiRef } from '../api';
import {
  argoNamespaceDelivery,
  changes,
  clusterPicker,
  draft,
  environmentPicker,
  environmentValue,
  form,
  namedList,
  namespaceName,
  parameters,
  pipelineName,
  pipelinePicker,
  removal,
  repository,
  secretPicker,
  servicePicker,
  summary,
  urls,
} from '../fields/definitions';
import { rootRouteRef } from '../routes';
import { FakeSignals } from './FakeSignals';

const BOARD = 'group:default/board';

const FIELDS = [
  argoNamespaceDelivery,
  clusterPicker,
  draft,
  environmentPicker,
  pipelinePicker,
  parameters,
  namespaceName,
  urls,
  changes,
  namedList,
  pipelineName,
  removal,
  summary,
  secretPicker,
  servicePicker,
  environmentValue,
  repository,
  form,
].map(field => ({ ...field, schema: field.schema.schema }));

/** A stub for the entity picker, so that tests need no catalog. */
const PEOPLE = {
  name: 'AgentWorkloadEntityPicker',
  component: (props: FieldExtensionComponentProps<string[]>) => (
    <button type="button" onClick={() => props.onChange([BOARD])}>
      {props.schema.title}: {JSON.stringify(props.formData)}
    </button>
  ),
};

const PRESENTATION = {
  forEntity: (entity: unknown) => {
    const entityRef = String(entity);
    const primaryTitle = entityRef === BOARD ? 'The Board' : entityRef;
    const snapshot = { entityRef, primaryTitle };
    return { snapshot, promise: Promise.resolve(snapshot) };
  },
};

type Properties = Record<string, object>;

/** One page of a template's form. */
export const page = (properties: Properties, required: string[] = []) => ({
  title: 'Page',
  schema: { type: 'object', title: 'Page', required, properties },
});

export interface RenderedForm {
  container: Element;
  api: RecordedPortal;
  /** Receives the answers of the form. */
  created: jest.Mock;
}

/** Renders form pages in the scaffolder's own wizard, with a backend in memory. */
export async function renderForm(
  pages: Array<ReturnType<typeof page>>,
  options: Changes & {
    api?: RecordedPortal;
    initial?: Record<string, JsonValue>;
  } = {},
): Promise<RenderedForm> {
  const { api = new RecordedPortal(options) } = options;
  const created = jest.fn().mockResolvedValue(undefined);
  const steps = pages as TemplateParameterSchema['steps'];
  const manifest = { title: 'A template', steps };
  const { container } = await renderInTestApp(
    <TestApiProvider
      apis={[
        [agentWorkloadsApiRef, api],
        [catalogApiRef, catalogApiMock()],
        [entityPresentationApiRef, PRESENTATION],
        [signalApiRef, new FakeSignals()],
        [
          scaffolderApiRef,
          { getTemplateParameterSchema: async () => manifest },
        ],
      ]}
    >
      <Stepper
        manifest={manifest}
        extensions={[...FIELDS, PEOPLE]}
        initialState={options.initial}
        onCreate={created}
      />
    </TestApiProvider>,
    { mountedRoutes: { '/agent-workloads': rootRouteRef } },
  );
  return { container, api, created };
}
