/** The `podSpecPatch` that docs/how-to/write-a-pipeline.md gives each step, so that Pod Security admits Argo's containers. */
export const EXECUTOR_PATCH = `
initContainers: [{ name: init, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
containers: [{ name: wait, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
`;
