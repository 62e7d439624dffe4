// Generated from templates/pipeline-environment/skeleton by `npm run generate`. Do not edit.
/* eslint-disable */
/**
 * A hash of the template files from which a pipeline environment's manifests are rendered. The backend compares it
 * with the hash recorded on an environment to tell whether that environment is out of date.
 * @public
 */
export const TEMPLATE_VERSION = '97a28901';
