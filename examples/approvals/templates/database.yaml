# An ordinary template. Agents and scripts propose it, and Backstage runs it once it is approved.
apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: database
  title: 'Example: new database'
  description: A template with no approval step. Agents can propose it at a gate.
  tags: [approval, example]
spec:
  type: service
  owner: group:default/platform
  parameters:
    - title: Describe the database
      required: [name]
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
          title: Duration in seconds
          type: integer
          default: 1
          minimum: 1
          maximum: 300
        fails:
          title: Simulate a failure
          type: boolean
          default: false
  # Add your own steps here.
  steps:
    - id: wait
      name: Wait for the server
      action: debug:wait
      input: { seconds: '${{ parameters.seconds }}' }
    - id: fail
      name: Read a file that is not there
      if: ${{ parameters.fails }}
      action: fs:readdir
      input: { paths: [no-such-folder] }
    - id: create
      name: Create the database
      action: debug:log
      input:
        message: Created the ${{ parameters.size }} database ${{ parameters.name }}
  output:
    text:
      - title: The database
        default: true
        content: The ${{ parameters.size }} database **${{ parameters.name }}** is created.
