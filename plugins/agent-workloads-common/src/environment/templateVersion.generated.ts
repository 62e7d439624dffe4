// Generated from templates/pipeline-environment/skeleton by `npm run generate`. Do not edit.
/* eslint-disable */
/**
 * A hash of the template files from which a pipeline environment's manifests are rendered. It is the version of the
 * shipped software template, and of environments that are rendered from a values file.
 * @public
 */
export const TEMPLATE_VERSION = '70f3c132';
