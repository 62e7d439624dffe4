# What a team has before it connects its namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: executor }
rules:
  - apiGroups: [argoproj.io]
    resources: [workflowtaskresults]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: executor }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: executor }
subjects:
  - { kind: ServiceAccount, name: default }
---
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata: { name: backup }
spec:
  entrypoint: copy
  arguments: { parameters: [{ name: exit-code, value: '0' }] }
  templates:
    - name: copy
      container:
        image: agent-workloads/busybox:1
        command: [sh, -c]
        args:
          - echo "Copied $((6 * 7)) tables"; exit {{workflow.parameters.exit-code}}
---
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata: { name: sales-report }
spec:
  entrypoint: main
  arguments:
    parameters:
      - { name: env, value: staging }
      - { name: month, value: '2026-12' }
  templates:
    - name: main
      steps:
        - - { name: publish, template: publish }
    # It fails until the ConfigMap exists.
    - name: publish
      container:
        image: agent-workloads/busybox:1
        command: [sh, -c, 'test -n "$READY"']
        envFrom: [{ configMapRef: { name: report-server, optional: true } }]
