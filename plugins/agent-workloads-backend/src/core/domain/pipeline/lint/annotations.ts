import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readPipelineApproval } from '../floor';
import { parseJson } from '../../parseJson';
import { isRecord } from '../../isRecord';
import { getTargetParameter } from '../target';
import { splitCommaList } from '../../text';
import {
  MAX_GATE_SECONDS,
  MAX_RUN_SECONDS,
  MIN_GATE_SECONDS,
  readGateSeconds,
  readRunSeconds,
} from '../gateSeconds';
import {
  isBuiltInParameter,
  isPlatformParameter,
  listUserParameters,
} from '../preflightParameters';
import { readParameterRanges } from '../parameterRanges';
import { readPreselected } from '../preselected';
import { error, warning, type LintFinding } from './finding';
import { asWorkflowTemplate, type Pipeline } from './shape';

const PARAMETER_TYPES: unknown[] = [
  'string',
  'text',
  'integer',
  'number',
  'boolean',
];
/** An entity ref. As in the catalog, kind and namespace are optional. */
const ENTITY_REF_PATTERN = /^([a-z][a-z0-9]*:)?([\w.-]+\/)?[\w.-]+$/i;

const toAnnotationPath = (annotation: string) =>
  `metadata.annotations["${annotation}"]`;

/** Finds annotations that are wrong or not readable. `checkPipelineMetadata` checks if the approval floor is readable. */
export function checkAnnotations(pipeline: Pipeline): LintFinding[] {
  const annotations = pipeline.metadata.annotations ?? {};
  return [
    ...checkFloor(pipeline),
    ...checkUserParameters(pipeline),
    ...checkTargetParameter(pipeline),
    ...checkTypes(pipeline, annotations[ANNOTATIONS.parameterTypes]),
    ...checkRefs(annotations),
    ...checkDefaults(pipeline),
  ];
}

function checkDefaults(pipeline: Pipeline): LintFinding[] {
  const template = asWorkflowTemplate(pipeline);
  const { annotations = {} } = pipeline.metadata;
  const seconds = (max: number) =>
    `a whole number from ${MIN_GATE_SECONDS} to ${max}`;
  const checks = [
    [ANNOTATIONS.gateSeconds, readGateSeconds, seconds(MAX_GATE_SECONDS)],
    [ANNOTATIONS.runSeconds, readRunSeconds, seconds(MAX_RUN_SECONDS)],
    [
      ANNOTATIONS.preselected,
      readPreselected,
      'a JSON object of strings, such as {"max_pages":"5"}',
    ],
    [
      ANNOTATIONS.parameterRanges,
      readParameterRanges,
      'a JSON object such as {"max_pages":{"minimum":1,"maximum":500}}',
    ],
  ] as const;
  return checks.flatMap(([annotation, read, format]) =>
    annotation in annotations && read(template) === undefined
      ? warning(
          'ignored-annotation',
          toAnnotationPath(annotation),
          `The annotation has no effect. Write ${format}`,
        )
      : [],
  );
}

function checkFloor(pipeline: Pipeline): LintFinding[] {
  const { floor } = readPipelineApproval(asWorkflowTemplate(pipeline));
  return floor.allowSelfApproval
    ? [
        warning(
          'approval-floor',
          toAnnotationPath(ANNOTATIONS.approvalFloor),
          'allowSelfApproval: true has no effect here, because only app-config can allow it. Remove it',
        ),
      ]
    : [];
}

function listDeclaredParameters(pipeline: Pipeline): string[] {
  return (pipeline.spec.arguments?.parameters ?? []).map(({ name }) => name);
}

function checkUserParameters(pipeline: Pipeline): LintFinding[] {
  const declared = listDeclaredParameters(pipeline);
  const template = asWorkflowTemplate(pipeline);
  const path = toAnnotationPath(ANNOTATIONS.userParameters);
  const ignored = splitCommaList(
    template.metadata.annotations?.[ANNOTATIONS.userParameters],
  ).filter(name => isPlatformParameter(name) || isBuiltInParameter(name));
  return [
    ...listUserParameters(template)
      .filter(name => !declared.includes(name))
      .map(name =>
        error(
          'user-parameters',
          path,
          `The annotation lists ${name}, but the pipeline has no such parameter. Add it to spec.arguments.parameters, or remove the name`,
        ),
      ),
    ...ignored.map(name =>
      warning(
        'user-parameters',
        path,
        `Users can't set ${name}, because ${
          isPlatformParameter(name)
            ? "the environment's ConfigMap supplies it"
            : 'the controller sets it from the fields of the workload'
        }. Remove the name`,
      ),
    ),
  ];
}

function checkTargetParameter(pipeline: Pipeline): LintFinding[] {
  const template = asWorkflowTemplate(pipeline);
  const name = getTargetParameter(template);
  if (name === undefined) return [];
  if (
    listDeclaredParameters(pipeline).includes(name) &&
    listUserParameters(template).includes(name)
  )
    return [];
  return [
    error(
      'target-parameter',
      toAnnotationPath(ANNOTATIONS.targetParameter),
      `"${name}" is not a parameter that users can set. Add it to spec.arguments.parameters and to the annotation ${ANNOTATIONS.userParameters}`,
    ),
  ];
}

function checkTypes(
  pipeline: Pipeline,
  text: string | undefined,
): LintFinding[] {
  if (text === undefined) return [];
  const path = toAnnotationPath(ANNOTATIONS.parameterTypes);
  const types = parseJson(text);
  if (!isRecord(types))
    return [
      error(
        'parameter-types',
        path,
        'The annotation must be a JSON object such as {"max_pages":"integer"}',
      ),
    ];
  const declared = listDeclaredParameters(pipeline);
  return Object.entries(types)
    .flatMap(([name, type]) => [
      !declared.includes(name) &&
        warning(
          'parameter-types',
          path,
          `There is no parameter ${name}. Remove it from the annotation`,
        ),
      !PARAMETER_TYPES.includes(type) &&
        error(
          'parameter-types',
          path,
          `The type of ${name} must be one of ${PARAMETER_TYPES.join(', ')}`,
        ),
    ])
    .filter(finding => finding !== false);
}

function checkRefs(annotations: Record<string, string>): LintFinding[] {
  const { owner, system, dependencyOf } = ANNOTATIONS;
  return [owner, system, dependencyOf].flatMap(annotation =>
    splitCommaList(annotations[annotation])
      .filter(ref => !ENTITY_REF_PATTERN.test(ref))
      .map(ref =>
        warning(
          'entity-ref',
          toAnnotationPath(annotation),
          `"${ref}" is not an entity ref. Write e.g. group:default/market-research`,
        ),
      ),
  );
}
