# A form with pickers and validation for the WorkflowTemplate in ../smoke-test.yaml.
apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: smoke-test
  title: 'Example: job with an entity picker'
  description: Launches the smoke test in the sample namespace team-platform for a component of the catalog.
  tags: [argo, example]
spec:
  type: job
  owner: group:default/platform
  parameters:
    - title: Choose what to test
      required: [component, regions]
      properties:
        component:
          title: Component
          type: string
          ui:field: EntityPicker
          ui:options:
            allowArbitraryValues: false
            catalogFilter: { kind: Component }
        regions:
          title: Regions
          type: array
          default: [eu]
          minItems: 1
          uniqueItems: true
          items: { type: string, enum: [eu, us, asia] }
          ui:widget: checkboxes
        requests:
          title: Requests
          description: For each region. Leave it empty for the job's default.
          type: integer
          minimum: 1
          maximum: 100
        verbose:
          title: Log the details of each request
          type: boolean
          default: false
  steps:
    - id: launch
      name: Launch the smoke test
      action: agent-workload:launch
      input:
        cluster: embedded
        namespace: team-platform
        pipeline: smoke-test
        parameters:
          service: ${{ parameters.component | parseEntityRef | pick('name') }}
          regions: ${{ parameters.regions }}
          requests: ${{ parameters.requests }}
          verbose: ${{ parameters.verbose }}
  output:
    links:
      - title: Open the run
        icon: dashboard
        url: ${{ steps.launch.output.url }}
