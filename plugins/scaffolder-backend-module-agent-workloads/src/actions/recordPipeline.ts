import { readFile, writeFile } from 'node:fs/promises';
import { resolveSafeChildPath } from '@backstage/backend-plugin-api';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import { addTemplateRecord } from '../pipeline/addTemplateRecord';
import { readTemplateVersion } from '../support/readTemplateVersion';
import { examples } from './recordPipeline.examples';

/** Writes into a rendered pipeline what later updates must know about its template. */
export const createRecordPipelineAction = () =>
  createTemplateAction({
    id: 'agent-workload:pipeline:record',
    description:
      "Adds annotations to a rendered WorkflowTemplate that name this software template, its version, and digests of what it wrote. Updates then use the same template, and can tell manual edits from the template's own content.",
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        path: z =>
          z
            .string()
            .describe('The workspace file that contains the WorkflowTemplate.'),
      },
    },
    async handler({ input, templateInfo, workspacePath }) {
      const version = readTemplateVersion({ templateInfo });
      if (!templateInfo || !version) return;
      const file = resolveSafeChildPath(workspacePath, input.path);
      const text = addTemplateRecord(await readFile(file, 'utf8'), input.path, {
        template: templateInfo.entityRef,
        version,
      });
      await writeFile(file, text);
    },
  });
