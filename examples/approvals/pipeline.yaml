# Handles approval requests from scripts, agents and software templates. The backend stores each request, so no pod runs.
# See docs/how-to/ask-for-approval.md.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: approvals
  labels: { agent-workloads.io/pipeline: 'true' }
  annotations:
    agent-workloads.io/title: Requests for approval
    agent-workloads.io/description: Handles approval requests from scripts, agents and software templates. You don't launch it yourself.
    agent-workloads.io/owner: '' # Without a group here, it belongs to the environment's owner.
    agent-workloads.io/launched-by: programs
    agent-workloads.io/ends-at-gate: 'true'
    agent-workloads.io/user-parameters: portal_request,portal_task,request_01,request_02,request_03,request_04,request_05,request_06,request_07,request_08,request_09,request_10,request_11,request_12
spec:
  entrypoint: main
  serviceAccountName: agent-workloads-workflow
  arguments:
    parameters:
      - { name: portal_request, value: '' }
      - { name: portal_task, value: '' }
      # For clients that launch a workload themselves: one JSON text in parts of at most 768 characters.
      - { name: request_01, value: '' }
      - { name: request_02, value: '' }
      - { name: request_03, value: '' }
      - { name: request_04, value: '' }
      - { name: request_05, value: '' }
      - { name: request_06, value: '' }
      - { name: request_07, value: '' }
      - { name: request_08, value: '' }
      - { name: request_09, value: '' }
      - { name: request_10, value: '' }
      - { name: request_11, value: '' }
      - { name: request_12, value: '' }
  templates:
    - { name: main, dag: { tasks: [{ name: gate, template: gate }] } }
    - { name: gate, suspend: {} }
