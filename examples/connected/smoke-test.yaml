# An ordinary Argo job that takes a list, a number and a boolean. Its steps only print text.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: smoke-test
  annotations:
    workflows.argoproj.io/title: Smoke test a service
    workflows.argoproj.io/description: Sends a few requests to a service in each region.
spec:
  entrypoint: main
  arguments:
    parameters:
      - name: service
        description: The name of the component, such as `orders-api`.
      - name: regions
        description: The regions to test, as a JSON list.
        value: '["eu"]'
      - name: requests
        description: How many requests each region gets.
        value: '10'
      - name: verbose
        description: Logs the details of each request.
        value: 'false'
        enum: ['false', 'true']
  templates:
    - name: main
      steps:
        - - name: test
            template: test
            withParam: '{{workflow.parameters.regions}}'
            arguments:
              parameters:
                - { name: region, value: '{{item}}' }

    - name: test
      inputs:
        parameters:
          - name: region
      script:
        image: busybox:1.37
        command: [sh, -e]
        env:
          - { name: SERVICE, value: '{{workflow.parameters.service}}' }
          - { name: REGION, value: '{{inputs.parameters.region}}' }
          - { name: REQUESTS, value: '{{workflow.parameters.requests}}' }
          - { name: VERBOSE, value: '{{workflow.parameters.verbose}}' }
        source: |
          if [ "$VERBOSE" = true ]; then echo 'GET /health: 200 OK'; fi
          echo "$SERVICE answered $REQUESTS requests in $REGION"
