# Creates the S3 bucket{% if values.postgresDsn %} and the database tables for checkpoints{% endif %}. It is safe to run again.
# A Job's template is immutable, so the Job's name changes whenever its inputs do.
apiVersion: batch/v1
kind: Job
metadata:
  name: agent-workloads-prepare-${{ values.prepareRevision }}
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: agent-workloads-prepare
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.annotations | length %}
  annotations: ${{ values.annotations | dump }}
{%- endif %}
spec:
  backoffLimit: 3
  activeDeadlineSeconds: 900
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: agent-workloads-prepare
        agent-workloads.io/step: prepare
{%- for key, value in values.labels %}
        ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.annotations | length %}
      annotations: ${{ values.annotations | dump }}
{%- endif %}
    spec:
{%- if values.nodeSelector | length %}
      nodeSelector: ${{ values.nodeSelector | dump }}
{%- endif %}
{%- if values.tolerations | length %}
      tolerations: ${{ values.tolerations | dump }}
{%- endif %}
{%- if values.imagePullSecrets | length %}
      imagePullSecrets:
{%- for source in values.imagePullSecrets %}
        - name: ${{ source | replace("config:", "") | dump }}
{%- endfor %}
{%- endif %}
      restartPolicy: Never
{%- if values.s3Identity %}
      serviceAccountName: agent-workloads-workflow
{%- endif %}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
{%- if not values.omitUserIds %}
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
{%- endif %}
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: prepare
          image: ${{ values.agentImage | dump }}
          imagePullPolicy: IfNotPresent
          command: [node]
          args: [/app/main.js, ${{ "prepare" if values.postgresDsn else "prepare-bucket" }}, --work, /work]
          env:
            - name: TERMINATION_LOG
              value: /dev/termination-log
            - name: CA_FILE
              value: /etc/agent-workloads-ca/ca.crt
            - name: BUCKET
              valueFrom:
                configMapKeyRef:
                  name: agent-workloads-environment
                  key: bucket
            - name: S3_ENDPOINT
              valueFrom:
                configMapKeyRef:
                  name: agent-workloads-environment
                  key: s3_endpoint
            - name: S3_REGION
              valueFrom:
                configMapKeyRef:
                  name: agent-workloads-environment
                  key: s3_region
{%- if values.s3Identity %}
            - name: S3_CREDENTIALS_URL
              valueFrom:
                configMapKeyRef:
                  name: agent-workloads-environment
                  key: s3_credentials_url
{%- else %}
            - name: S3_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-s3
                  key: accesskey
            - name: S3_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-s3
                  key: secretkey
            - name: S3_SESSION_TOKEN
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-s3
                  key: sessiontoken
                  optional: true
{%- endif %}
            - name: S3_CA_CERTIFICATES
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-s3
                  key: cacert
                  optional: true
{%- if values.postgresDsn %}
            - name: POSTGRES_DSN
              valueFrom:
                configMapKeyRef:
                  name: agent-workloads-environment
                  key: postgres_dsn
            - name: POSTGRES_USER
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-postgres
                  key: username
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-postgres
                  key: password
{%- endif %}
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
              ephemeral-storage: ${{ "256Mi" if values.reserveDisk else "32Mi" }}
            limits:
              cpu: '1'
              memory: 512Mi
              ephemeral-storage: 256Mi
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - name: work
              mountPath: /work
            - name: tmp
              mountPath: /tmp
            - name: ca
              mountPath: /etc/agent-workloads-ca
      volumes:
        - name: work
          emptyDir:
            sizeLimit: 16Mi
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        - name: ca
          configMap:
            name: agent-workloads-ca
            optional: true
