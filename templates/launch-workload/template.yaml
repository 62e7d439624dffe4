apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: launch-workload
  title: Launch an agent run
  description: Run an AI agent with one of your pipelines. Its actions wait at a gate until they are approved.
  tags: [ai, agents, analysis]
spec:
  type: workload
  owner: group:default/market-research
  presentation:
    buttonLabels: { createButtonText: Launch }
  parameters:
    - title: Choose a pipeline
      required: [cluster, namespace, pipeline]
      properties:
        cluster:
          title: Cluster
          type: string
          ui:field: AgentWorkloadClusterPicker
        namespace:
          title: Environment
          type: string
          ui:field: AgentWorkloadEnvironmentPicker
          ui:options: { requires: mayLaunch }
        pipeline:
          title: Pipeline
          type: string
          ui:field: AgentWorkloadPipelinePicker
      # Hides the answers that `review` repeats.
      allOf:
        - if: { required: [review], properties: { review: { required: [namespace] } } }
          then: { properties: { namespace: &notInReview { ui:backstage: { review: { show: false } } } } }
        - if: { required: [review], properties: { review: { required: [pipeline] } } }
          then: { properties: { pipeline: *notInReview } }
    - title: Describe the run
      required: [objective]
      properties:
        objective:
          title: Objective
          description: What should the agent do?
          type: string
          minLength: 1
          maxLength: 32768
          ui:widget: textarea
          ui:autofocus: true
        targetUrls:
          title: URLs
          type: array
          ui:field: AgentWorkloadUrls
          # This custom field displays its own validation errors, so the form must not show them a second time.
          ui:hideError: true
          items: { type: string }
        owner:
          title: Owner
          description: You or one of your groups.
          type: string
          ui:field: MyGroupsPicker
        parameters:
          title: Parameters
          type: object
          ui:field: AgentWorkloadParameters
          # This custom field displays its own validation errors, so the form must not show them a second time.
          ui:hideError: true
      allOf:
        - if: { required: [review], properties: { review: { required: [owner] } } }
          then: { properties: { owner: *notInReview } }
        - if: { required: [review], properties: { review: { required: [parameters] } } }
          then: { properties: { parameters: *notInReview } }
    - title: Approval rules
      description: Empty fields use the pipeline’s rules.
      properties:
        mode:
          title: Approval mode
          type: string
          enum: [PolicyThenManual, Manual, Policy]
          enumNames: ['Policy, then approvers', Approvers only, Policy only]
        autoApproveThreshold:
          title: Confidence threshold
          description: Needed for auto-approval, from 0 to 1.
          type: string
          pattern: '^(0?[.,][0-9]{1,2}|0|1([.,]0{1,2})?)$'
          errorMessage: { pattern: 'Enter a number from 0 to 1 with at most two decimals, for example 0.95.' }
        wait:
          title: Wait for the run
          description: Keep this task open until the run reaches a gate or finishes.
          type: boolean
          # enumNames makes the form's review page show "Yes" or "No". Without it, false appears as a red cross.
          enum: [true, false]
          enumNames: ['Yes', 'No']
          default: false
        # Repeats answers for the review page, which would show IDs instead of titles, and run the lines of a text together.
        review:
          type: object
          ui:field: AgentWorkloadSummary
          ui:widget: hidden
          properties:
            namespace: { title: Environment }
            pipeline: { title: Pipeline }
            owner: { title: Owner }
            parameters: { title: Parameters, ui:backstage: { review: { explode: false } } }
  steps:
    - id: launch
      name: Launch the run
      action: agent-workload:launch
      input:
        cluster: ${{ parameters.cluster }}
        namespace: ${{ parameters.namespace }}
        pipeline: ${{ parameters.pipeline }}
        objective: ${{ parameters.objective }}
        targetUrls: ${{ parameters.targetUrls }}
        owner: ${{ parameters.owner }}
        parameters: ${{ parameters.parameters }}
        autoApproveThreshold: ${{ parameters.autoApproveThreshold }}
        approval:
          mode: ${{ parameters.mode }}
    - id: wait
      name: Wait until the run reaches a gate or ends
      if: ${{ parameters.wait }}
      action: agent-workload:wait
      input:
        cluster: ${{ steps.launch.output.cluster }}
        namespace: ${{ steps.launch.output.namespace }}
        name: ${{ steps.launch.output.name }}
  output:
    links:
      - title: Open the run
        icon: dashboard
        url: ${{ steps.launch.output.url }}
    text:
      - title: Next steps
        default: true
        content: |
          The run **${{ steps.launch.output.name }}** was launched in `${{ parameters.namespace }}`.
          Open the run to follow its progress and see who can approve it.
