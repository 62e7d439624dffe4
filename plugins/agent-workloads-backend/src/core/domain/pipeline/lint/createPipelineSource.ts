import { findTemplateByName } from '../../argo/templates/findByName';
import type {
  TemplateLookup,
  TemplateSource,
} from '../../argo/templates/resolveTemplate';
import {
  readInlineTemplate,
  type Pipeline,
  type PipelineTemplate,
} from './shape';

/** Finds another WorkflowTemplate. */
export type PipelineReader = TemplateLookup<Pipeline>;
export type PipelineSource = TemplateSource<Pipeline, PipelineTemplate>;

/** The templates in the shape that the rules need. An inline template of another shape isn't found. */
export function createPipelineSource(read: PipelineReader): PipelineSource {
  const inlineTemplates = new Map<object, PipelineTemplate | undefined>();
  return {
    findOwner: ({ name = '', clusterScope }) =>
      read(name, clusterScope === true),
    findTemplate: ({ spec }, name) => findTemplateByName(spec.templates, name),
    readInline: inline => {
      if (!inlineTemplates.has(inline))
        inlineTemplates.set(inline, readInlineTemplate(inline));
      return inlineTemplates.get(inline);
    },
  };
}
