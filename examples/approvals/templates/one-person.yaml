# Requires the approval of one member of the platform team.
apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: approval-one-person
  title: 'Example: database with an approval'
  description: A member of the platform team approves before the template continues.
  tags: [approval, example]
spec:
  type: service
  owner: group:default/platform
  parameters:
    - title: Describe the database
      required: [name, size]
      properties:
        name:
          title: Name
          type: string
          pattern: '^[a-z][-a-z0-9]{0,38}$'
          ui:autofocus: true
        size:
          title: Size
          type: string
          default: small
          enum: [small, large]
        seconds:
          title: Time to decide
          type: integer
          default: 86400
          enum: [30, 86400]
          enumNames: ['30 seconds, to see it expire', One day]
  steps:
    - id: approval
      name: Ask the platform team
      action: agent-workload:approval
      input:
        title: New database ${{ parameters.name }}
        actions:
          - id: create
            kind: create-database
            title: Create a ${{ parameters.size }} PostgreSQL
        approvers: [group:default/platform]
        timeout: ${{ parameters.seconds | default(86400) }}
    # Add your own steps here.
    - id: create
      name: Create the database
      action: debug:log
      input:
        message: Created the ${{ parameters.size }} database ${{ parameters.name }}
  output:
    links:
      - title: Open the decision
        icon: dashboard
        url: ${{ steps.approval.output.url }}
    text:
      - title: The database
        default: true
        content: |
          The database **${{ parameters.name }}** is created. It was approved by ${{ steps.approval.output.names | join(', ') }}.
