# The approver answers a question and can change the size. The next step uses both.
apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: approval-question
  title: 'Example: database whose region the approver chooses'
  description: The approver answers a question, and the next step uses the answer.
  tags: [approval, example]
spec:
  type: service
  owner: group:default/platform
  parameters:
    - title: Describe the database
      required: [name, gigabytes]
      properties:
        name:
          title: Name
          type: string
          pattern: '^[a-z][-a-z0-9]{0,38}$'
          ui:autofocus: true
        gigabytes:
          title: Size in GB
          type: integer
          default: 100
          minimum: 1
          maximum: 1000
  steps:
    - id: approval
      name: Ask the platform team
      action: agent-workload:approval
      input:
        title: New database ${{ parameters.name }}
        actions:
          - id: create
            kind: create-database
            title: Create a PostgreSQL
            parameters: { gigabytes: '${{ parameters.gigabytes }}' }
            # Approvers can edit the parameters that this schema describes.
            schema:
              type: object
              properties:
                gigabytes: { type: integer, minimum: 1, maximum: 1000 }
              required: [gigabytes]
        questions:
          - id: region
            text: Where should it run?
            type: string
            enum: [eu-central, us-east]
        approvers: [group:default/platform]
    - id: create
      name: Create the database
      if: ${{ steps.approval.output.actions.create }}
      action: debug:log
      input:
        message: >-
          Created a database with ${{ steps.approval.output.actions.create.parameters.gigabytes }} GB
          in ${{ steps.approval.output.answers.region }}
  output:
    text:
      - title: The database
        default: true
        content: |
          The database **${{ parameters.name }}** is created in ${{ steps.approval.output.answers.region }}
          with ${{ steps.approval.output.actions.create.parameters.gigabytes }} GB.
