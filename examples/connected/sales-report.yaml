# An ordinary Argo job without a suspend step. Its steps only write sample data.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: sales-report
  annotations:
    workflows.argoproj.io/title: Publish the sales report
    workflows.argoproj.io/description: Exports a month's sales as CSV, and publishes their total.
spec:
  entrypoint: main
  arguments:
    parameters:
      - name: env
        description: Where to publish the report.
        value: staging
        enum: [staging, production]
      - name: month
        description: The month to report, as YYYY-MM.
        value: '2026-12'
      - name: fail-first-try
        description: Makes the last step fail in the first attempt.
        value: 'false'
        enum: ['false', 'true']
  templates:
    - name: main
      steps:
        - - name: export
            template: export
        - - name: sum
            template: sum
            arguments:
              artifacts:
                - name: sales
                  from: '{{steps.export.outputs.artifacts.sales}}'
        - - name: publish
            template: publish
      outputs:
        parameters:
          - name: total
            valueFrom: { parameter: '{{steps.sum.outputs.result}}' }
          - name: report
            valueFrom: { parameter: '{{steps.publish.outputs.parameters.url}}' }

    - name: export
      script:
        image: busybox:1.37
        command: [sh, -e]
        env:
          - { name: MONTH, value: '{{workflow.parameters.month}}' }
          - { name: OUT, value: /out }
        volumeMounts:
          - { name: out, mountPath: /out }
        source: |
          tee "$OUT/sales.csv" <<EOF
          month,region,revenue
          $MONTH,Americas,912400
          $MONTH,Asia Pacific,455250
          $MONTH,Europe,804100
          EOF
      volumes:
        - { name: out, emptyDir: {} }
      outputs:
        artifacts:
          - { name: sales, path: /out/sales.csv }

    - name: sum
      inputs:
        artifacts:
          - { name: sales, path: /tmp/sales.csv }
      container:
        image: busybox:1.37
        command: [awk, '-F,', 'NR > 1 { sum += $3 } END { print sum " EUR" }']
        args: [/tmp/sales.csv]

    - name: publish
      script:
        image: busybox:1.37
        command: [sh, -e]
        env:
          - { name: TARGET, value: '{{workflow.parameters.env}}' }
          - { name: MONTH, value: '{{workflow.parameters.month}}' }
          - { name: FAIL, value: '{{workflow.parameters.fail-first-try}}' }
          - { name: LABELS, value: '{{workflow.labels.json}}' }
          - { name: OUT, value: /out }
        volumeMounts:
          - { name: out, mountPath: /out }
        source: |
          echo "Uploading the report for $MONTH to $TARGET"
          # Backstage labels a Workflow with its attempt. Reading that label
          # directly would make the template invalid for runs without it.
          case "$FAIL $LABELS" in true*'"agent-workloads.io/attempt":"1"'*)
            echo 'ERROR: the report server answered 503 Service Unavailable' >&2
            exit 1
          esac
          printf 'https://reports.example.com/%s/sales/%s' "$TARGET" "$MONTH" >"$OUT/url"
          echo 'Published'
      volumes:
        - { name: out, emptyDir: {} }
      outputs:
        parameters:
          - name: url
            valueFrom: { path: /out/url, default: '' }
