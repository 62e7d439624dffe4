apiVersion: backstage.io/v1alpha1
kind: Group
metadata: { name: approvers }
spec: { type: team, children: [] }
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata: { name: adam }
spec: { memberOf: [approvers] }
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata: { name: rita }
spec: { memberOf: [] }
---
apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata: { name: greet }
spec:
  type: service
  parameters:
    # These releases ignore `when`, so the task fails if the plugin leaves out this page's default.
    - when: ${{ false }}
      required: [name]
      properties:
        name: { type: string, default: world }
  steps:
    - id: greet
      action: debug:log
      input: { message: 'Hello ${{ parameters.name }}' }
---
apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata: { name: ask }
spec:
  type: service
  steps:
    - id: prepare
      action: debug:log
      input: { message: Prepared }
    - id: approval
      action: agent-workload:approval
      input:
        title: New database
        actions: [{ id: create, title: Create a database }]
    - id: create
      action: debug:log
      input: { message: Created }
