// Generated from templates/pipeline-environment/skeleton by `npm run generate`. Do not edit.
/* eslint-disable */
/** The version of the environment skeleton: a digest of its files. @public */
export const TEMPLATE_VERSION = '7fe93fec';
