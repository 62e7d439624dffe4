# Where Argo stores this namespace's artifacts. Endpoint and bucket must match the ConfigMap agent-workloads-environment.
apiVersion: v1
kind: ConfigMap
metadata:
  name: artifact-repositories
  labels:
    app.kubernetes.io/part-of: agent-workloads
  annotations:
    workflows.argoproj.io/default-artifact-repository: default
data:
  default: |
    archiveLogs: true
    s3:
      endpoint: ${{ values.s3Endpoint.split("://")[1].split("/")[0] | dump }}
      insecure: ${{ "true" if values.s3Endpoint.startsWith("http://") else "false" }}
      region: ${{ values.s3Region | dump }}
      bucket: ${{ values.bucket | dump }}
      keyFormat: "{{workflow.annotations.agent-workloads.io/prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.labels.agent-workloads.io/job-id}}/{{workflow.uid}}/logs/{{pod.name}}"
{%- if values.s3Identity %}
      useSDKCreds: true
{%- else %}
      accessKeySecret:
        name: agent-workloads-s3
        key: accesskey
      secretKeySecret:
        name: agent-workloads-s3
        key: secretkey
{%- if values.s3TemporaryKeys %}
      sessionTokenSecret:
        name: agent-workloads-s3
        key: sessiontoken
{%- endif %}
{%- endif %}
{%- if values.s3OwnAuthority %}
      # The CA certificate of the S3 endpoint. With caSecret set, Argo trusts only this CA for S3, and not the public
      # ones.
      caSecret:
        name: agent-workloads-s3
        key: cacert
{%- endif %}
