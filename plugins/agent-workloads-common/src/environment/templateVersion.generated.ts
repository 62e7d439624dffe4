// Generated from templates/pipeline-environment/skeleton by `npm run generate`. Do not edit.
/* eslint-disable */
/** @public */
export const TEMPLATE_VERSION = '8411f2d7';
