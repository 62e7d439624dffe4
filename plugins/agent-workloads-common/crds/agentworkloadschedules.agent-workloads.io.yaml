# After a change, run `npm run generate` to update the TypeScript types and the reference page.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: agentworkloadschedules.agent-workloads.io
spec:
  group: agent-workloads.io
  scope: Namespaced
  names:
    kind: AgentWorkloadSchedule
    listKind: AgentWorkloadScheduleList
    plural: agentworkloadschedules
    singular: agentworkloadschedule
    shortNames: [awsched]
    categories: [all]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - { name: Schedule, type: string, jsonPath: .spec.schedule }
        - { name: Time zone, type: string, jsonPath: .spec.timeZone }
        - { name: Suspend, type: boolean, jsonPath: .spec.suspend }
        - { name: Last schedule, type: date, jsonPath: .status.lastScheduleTime }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          type: object
          description: >-
            An AgentWorkloadSchedule creates AgentWorkloads on a repeating schedule, as a CronJob creates Jobs.
          required: [spec]
          x-kubernetes-validations:
            - rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,41}[a-z0-9])?$')"
              message: "metadata.name must be a DNS label of at most 43 characters: the names of the workloads are made from it"
          properties:
            apiVersion:
              type: string
              description: The API group and version of this object, `agent-workloads.io/v1alpha1`.
            kind:
              type: string
              description: The kind of this object, `AgentWorkloadSchedule`.
            # Kubernetes describes this field itself, and refuses a CRD that does.
            metadata: { type: object }
            spec:
              type: object
              description: >-
                Which workload to launch, when to launch it, and how many finished ones to keep. After a change of
                `workloadTemplate` from outside Backstage, nobody knows who chose its values, so by default the gates of
                later runs need two approvers.
              required: [schedule, workloadTemplate]
              properties:
                schedule:
                  type: string
                  description: >-
                    When to launch a workload, as a cron expression with five fields or a macro such as `@daily`. For
                    example, `0 6 * * 1-5` is 06:00 on weekdays. A change applies only to times after it.
                  minLength: 1
                  maxLength: 100
                timeZone:
                  type: string
                  description: >-
                    The IANA time zone in which `schedule` is interpreted, such as `Europe/Berlin`. Default: `Etc/UTC`.
                  minLength: 1
                  maxLength: 64
                  default: Etc/UTC
                concurrencyPolicy:
                  type: string
                  description: >-
                    What happens if a launch is due while an earlier workload of this schedule hasn't ended, even if it
                    only waits at a gate or can't start. `Allow` launches anyway, `Forbid` skips this launch, and
                    `Replace` launches after it has stopped the earlier workload, or deleted it if it hadn't started.
                    Default: `Allow`.
                  enum: [Allow, Forbid, Replace]
                  default: Allow
                startingDeadlineSeconds:
                  type: integer
                  description: >-
                    How many seconds late a workload may still be launched, for example after the backend was down.
                    After that, the launch is skipped. Only the latest missed launch is ever caught up. Default: no
                    limit.
                  minimum: 10
                  maximum: 31536000
                suspend:
                  type: boolean
                  description: >-
                    Whether the schedule is paused. Workloads that already run aren't affected, and launches missed
                    during the pause aren't caught up. Default: `false`.
                  default: false
                successfulWorkloadsHistoryLimit:
                  type: integer
                  description: >-
                    How many successful workloads of this schedule (phase `Completed`) to keep in the cluster. Older
                    ones are deleted, but remain in Backstage's archive. Default: `3`.
                  minimum: 0
                  maximum: 100
                  default: 3
                failedWorkloadsHistoryLimit:
                  type: integer
                  description: >-
                    How many failed workloads of this schedule (phase `Failed`, which includes rejected, expired and
                    stopped runs) to keep in the cluster. Older ones are deleted, but remain in Backstage's archive.
                    Default: `3`.
                  minimum: 0
                  maximum: 100
                  default: 3
                workloadTemplate:
                  type: object
                  description: >-
                    The template for the AgentWorkloads that this schedule creates in its namespace. Changes apply from
                    the next launch, not to existing workloads.
                  required: [spec]
                  properties:
                    spec:
                      type: object
                      description: >-
                        The spec of each AgentWorkload that is created. See `kubectl explain agentworkload.spec`. The
                        API server validates it at each launch, not when you apply the schedule. Each run gets the pipeline's
                        current defaults if the schedule has the annotation `agent-workloads.io/pipeline-defaults`, which
                        Backstage sets when it creates one. Otherwise it gets only a longer gate time. Changes apply
                        from the next launch. In a connected namespace, `owner` is replaced with the namespace's owner.
                      x-kubernetes-preserve-unknown-fields: true
            status:
              type: object
              description: >-
                Which scheduled time the controller handled last, and whether it launched a workload. Only the backend
                plugin writes it.
              properties:
                observedTimes:
                  type: object
                  description: >-
                    The timing settings that the controller last saw, and since when they apply. This keeps a changed or
                    resumed schedule from launching workloads for times in the past.
                  required: [text, since]
                  properties:
                    text:
                      type: string
                      description: >-
                        The cron expression and time zone that the controller last saw, or `suspended` while the
                        schedule is paused. When it changes, earlier scheduled times aren't caught up.
                      maxLength: 200
                    since:
                      type: string
                      description: >-
                        When the schedule was created, or last paused, resumed or given other times. No workload is
                        launched for a scheduled time before this.
                      format: date-time
                lastScheduleTime:
                  type: string
                  description: >-
                    The latest scheduled time for which the controller has launched a workload, or has decided to skip
                    the launch.
                  format: date-time
                conditions:
                  type: array
                  description: >-
                    The standard Kubernetes conditions of the schedule. They say whether the latest scheduled time
                    launched a workload, and if not, why. Run now doesn't change them.
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type:
                        type: string
                        description: >-
                          What the condition reports. `Launched`: a workload was created for the latest scheduled time.
                        maxLength: 64
                      status:
                        type: string
                        description: >-
                          Whether the condition holds: `True`, `False` or `Unknown`.
                        enum: ['True', 'False', Unknown]
                      reason:
                        type: string
                        description: >-
                          A machine-readable reason for the condition's status, in CamelCase, such as `StillRunning` or
                          `TooLate`.
                        maxLength: 64
                      message:
                        type: string
                        description: A human-readable explanation of the condition's status.
                        maxLength: 1024
                      lastTransitionTime:
                        type: string
                        description: When the condition last changed from one status to another.
                        format: date-time
                      observedGeneration:
                        type: integer
                        description: The `metadata.generation` of the schedule when the condition was set.
