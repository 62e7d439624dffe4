# While it waits, its task is cancelled, so that the last two steps don't run.
apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: cleanup
  title: A queue with a cleanup
spec:
  type: service
  owner: group:default/platform
  EXPERIMENTAL_recovery: { EXPERIMENTAL_strategy: startOver }
  parameters: []
  steps:
    - id: approval
      name: Ask Adam
      action: agent-workload:approval
      input:
        title: New queue
        actions: [{ id: create, title: Create a queue }]
        approvers: [user:default/adam]
    - id: create
      name: Create
      action: debug:log
      input: { message: Created the queue }
    - id: roll-back
      name: Roll back
      if: ${{ failure() }}
      action: debug:log
      input: { message: Rolled back }
    - id: clean-up
      name: Clean up
      if: ${{ always() }}
      action: debug:log
      input: { message: Cleaned up }
