# An ordinary Argo CronWorkflow with its own steps, which only print sample text.
apiVersion: argoproj.io/v1alpha1
kind: CronWorkflow
metadata:
  name: nightly-backup
spec:
  schedules: ['0 2 * * *']
  timezone: Etc/UTC
  concurrencyPolicy: Forbid
  workflowSpec:
    entrypoint: main
    arguments:
      parameters:
        # Without it, the sample's beforeStart rule would apply in doubt.
        - { name: env, value: staging }
    templates:
      - name: main
        steps:
          - - name: dump
              template: dump
          - - name: upload
              template: upload

      - name: dump
        script:
          image: busybox:1.37
          command: [sh, -e]
          source: |
            echo 'Dumping the database orders'
            sleep 3
            echo 'Dumped 48210 rows'

      - name: upload
        script:
          image: busybox:1.37
          command: [sh, -e]
          env:
            - { name: LABELS, value: '{{workflow.labels.json}}' }
          source: |
            echo 'Uploading orders.sql.gz to backups.example.com'
            # `npm start` gives one run the label example.com/outage. The outage
            # is over by the time somebody retries or resubmits that run.
            case "$LABELS" in
              *'/action":"Retry"'* | *'/resubmitted-from-workflow"'*) ;;
              *'"example.com/outage"'*)
                echo 'ERROR: 503 Service Unavailable: the backup server is restarting' >&2
                exit 1
            esac
            echo 'Uploaded'
