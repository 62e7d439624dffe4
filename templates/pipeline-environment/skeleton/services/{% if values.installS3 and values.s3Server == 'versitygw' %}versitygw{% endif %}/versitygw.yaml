# The Versity S3 Gateway, as the environment's S3 store. It keeps objects as files on its volume. The Job
# agent-workloads-prepare creates the bucket through the S3 API.
apiVersion: v1
kind: Service
metadata:
  name: versitygw
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: versitygw
spec:
  selector:
    app.kubernetes.io/name: versitygw
  ports:
    - name: s3
      port: 9000
      targetPort: s3
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: versitygw
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: versitygw
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.annotations | length %}
  annotations: ${{ values.annotations | dump }}
{%- endif %}
spec:
  serviceName: versitygw
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: versitygw
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: versitygw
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
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
{%- if not values.omitUserIds %}
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
{%- endif %}
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: versitygw
          image: ${{ values.images.versitygw | dump }}
          imagePullPolicy: IfNotPresent
          args: [--port, ':9000', --health, /_/health, --quiet, posix, /data]
          env:
            # The gateway refuses requests that are signed for another region.
            - name: VGW_REGION
              value: ${{ values.s3Region | dump }}
            - name: ROOT_ACCESS_KEY_ID
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-s3
                  key: accesskey
            - name: ROOT_SECRET_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-s3
                  key: secretkey
          # Shows the end of the log in the pod's status, which explains why the gateway exits on a volume without
          # extended attributes.
          terminationMessagePolicy: FallbackToLogsOnError
          ports:
            - name: s3
              containerPort: 9000
          startupProbe:
            httpGet:
              path: /_/health
              port: s3
            periodSeconds: 2
            failureThreshold: 150
          # Readiness checks only the TCP port, so that a busy pod stays ready and S3 requests wait instead of being
          # refused.
          readinessProbe:
            tcpSocket:
              port: s3
            periodSeconds: 10
          livenessProbe:
            httpGet:
              path: /_/health
              port: s3
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
              ephemeral-storage: ${{ "256Mi" if values.reserveDisk else "64Mi" }}
            limits:
              cpu: '1'
              memory: 1Gi
              ephemeral-storage: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
{%- if values.storageClass %}
        storageClassName: ${{ values.storageClass }}
{%- endif %}
        resources:
          requests:
            storage: ${{ values.storage.s3 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: versitygw
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: versitygw
---
# Lets steps store their logs and artifacts, and lets the backend read them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: versitygw
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: versitygw
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: workflows.argoproj.io/workflow
                operator: Exists
        - podSelector:
            matchLabels:
              agent-workloads.io/step: prepare
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ${{ values.portalNamespace }}
      ports:
        - port: 9000
