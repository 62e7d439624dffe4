# An ordinary Argo CronWorkflow. It runs the template in sales-report.yaml.
apiVersion: argoproj.io/v1alpha1
kind: CronWorkflow
metadata:
  name: hourly-sales-report
spec:
  schedules: ['0 * * * *']
  timezone: Etc/UTC
  concurrencyPolicy: Forbid
  workflowSpec:
    workflowTemplateRef: { name: sales-report }
    arguments:
      parameters:
        - { name: env, value: staging }
