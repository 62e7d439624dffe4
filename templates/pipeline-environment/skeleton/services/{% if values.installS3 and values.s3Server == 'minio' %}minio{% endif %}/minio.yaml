# MinIO, as the environment's S3 store. Only the image, its arguments and two variables are specific to MinIO. The Job
# agent-workloads-prepare creates the bucket through the S3 API.
apiVersion: v1
kind: Service
metadata:
  name: minio
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: minio
spec:
  selector:
    app.kubernetes.io/name: minio
  ports:
    - name: s3
      port: 9000
      targetPort: s3
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: minio
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: minio
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.annotations | length %}
  annotations: ${{ values.annotations | dump }}
{%- endif %}
spec:
  serviceName: minio
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: minio
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: minio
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
        - name: minio
          image: ${{ values.images.minio | dump }}
          imagePullPolicy: IfNotPresent
          args: [server, /data, --address, ':9000']
          env:
            # MinIO writes certificates to its home folder, and the root file system is read-only.
            - name: HOME
              value: /tmp
            - name: MINIO_BROWSER
              value: 'off'
            - name: MINIO_ROOT_USER
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-s3
                  key: accesskey
            - name: MINIO_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-s3
                  key: secretkey
          ports:
            - name: s3
              containerPort: 9000
          startupProbe:
            httpGet:
              path: /minio/health/live
              port: s3
            periodSeconds: 2
            failureThreshold: 150
          readinessProbe:
            httpGet:
              path: /minio/health/ready
              port: s3
            periodSeconds: 10
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /minio/health/live
              port: s3
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 50m
              memory: 256Mi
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
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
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
  name: minio
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: minio
---
# Lets steps store their logs and artifacts, and lets the backend read them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: minio
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: minio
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
