import type {
  GateTerms,
  PipelineParameter,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readArgoTitle } from '../../domain/argo/argoTitle';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import {
  previewApprovalRules,
  previewStartRules,
} from '../../domain/rules/approval/previewApprovalRules';
import {
  computeEffectiveTerms,
  type TermsSettings,
} from '../../domain/workload/gates/terms';
import { inspectConnectedTemplate } from '../../domain/pipeline/connected/inspectConnectedTemplate';
import { checkConnectedTemplate } from '../../domain/pipeline/connected/preflightConnected';
import {
  listSettableParameters,
  type TemplateParameter,
} from '../../domain/pipeline/connected/templateParameters';
import type { TemplateLookup } from '../../domain/argo/templates/resolveTemplate';
import type { WorkflowTemplate } from '../../domain/argo/types';
import { applySpecDefaults } from '../../domain/workload/spec';
import { withoutSecretDefaults } from '../masking/maskParameters';

/** Limit of the CRD's schema. */
const MAX_VALUE_LENGTH = 32_768;

/** A listed template of a connected namespace. Our own labels and annotations mean nothing on it. */
export function toConnectedPipelineView(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
  settings: TermsSettings,
): PipelineView {
  const { cluster, namespace, owner } = connection;
  const { name, annotations = {} } = template.metadata;
  const description = annotations['workflows.argoproj.io/description']?.trim();
  const { requester: _, ...terms } = computeConnectionTerms(
    connection,
    settings,
    '',
  );
  const { gates, isGateless } = inspectConnectedTemplate(
    connection,
    template,
    lookup,
  );
  const startRules = previewStartRules(connection, template, lookup);
  return {
    cluster,
    namespace,
    name,
    kind: template.kind,
    connected: true,
    ...(connection.title && { namespaceTitle: connection.title }),
    title: readArgoTitle({ annotations }) ?? name,
    ...(description && { description }),
    owner,
    parameters: withoutSecretDefaults(
      listSettableParameters(connection, template, lookup).map(toParameterView),
    ),
    gates,
    ...(startRules.length > 0
      ? { startRules, ...(isGateless && { hasOnlyStartGate: true }) }
      : isGateless && { gateless: true }),
    terms,
    ...previewApprovalRules(connection, template, lookup),
    budget: {},
    problems: checkConnectedTemplate(connection, template).map(
      ({ message }) => message,
    ),
  };
}

/** The terms of a connected namespace, without its rules. A run that started elsewhere has no requester. */
export function computeConnectionTerms(
  connection: Connection,
  settings: TermsSettings,
  requester: string | undefined,
): GateTerms {
  const spec = applySpecDefaults({
    objective: '',
    orchestration: { workflowTemplateRef: { name: '' } },
  });
  return computeEffectiveTerms({
    spec,
    pipelineFloor: {},
    settings,
    requester,
    connection,
  }).terms;
}

function toParameterView({
  isSetByArgo: _,
  ...parameter
}: TemplateParameter): PipelineParameter {
  return {
    ...parameter,
    ...(parameter.default?.includes('\n') && { type: 'text' }),
    maxLength: MAX_VALUE_LENGTH,
  };
}
