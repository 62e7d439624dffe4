# PostgreSQL 15 stores the checkpoints of crawls. Steps reach it only through PgBouncer. Another image works if it creates
# the database from POSTGRES_USER, POSTGRES_PASSWORD, POSTGRES_DB and PGDATA, as the official one does.
apiVersion: v1
kind: Service
metadata:
  name: postgres
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: postgres
spec:
  selector:
    app.kubernetes.io/name: postgres
  ports:
    - name: postgres
      port: 5432
      targetPort: postgres
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: postgres
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: postgres
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.annotations | length %}
  annotations: ${{ values.annotations | dump }}
{%- endif %}
spec:
  serviceName: postgres
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: postgres
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: postgres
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
      # Gives PostgreSQL time to shut down cleanly, which avoids crash recovery at the next start.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
{%- if not values.omitUserIds %}
        # 999 is the ID of the user postgres in the official image.
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
{%- endif %}
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: postgres
          image: ${{ values.images.postgres | dump }}
          imagePullPolicy: IfNotPresent
          env:
            # Uses a subfolder, because initdb refuses a volume's root if it contains lost+found.
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: POSTGRES_DB
              value: agent_checkpoints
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
          ports:
            - name: postgres
              containerPort: 5432
          # Checks over TCP, because the temporary server of the first start listens only on a Unix socket.
          # Without -U, pg_isready fails under a user ID that has no name. The role need not exist.
          startupProbe:
            exec:
              command: [pg_isready, -q, -h, 127.0.0.1, -U, postgres]
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          readinessProbe:
            exec:
              command: [pg_isready, -q, -h, 127.0.0.1, -U, postgres]
            periodSeconds: 10
            timeoutSeconds: 5
          # Liveness checks only the TCP port, because pg_isready fails during crash recovery, and the kubelet would
          # kill PostgreSQL before it has recovered.
          livenessProbe:
            tcpSocket:
              port: postgres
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
              mountPath: /var/lib/postgresql/data
            - name: run
              mountPath: /var/run/postgresql
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: run
          emptyDir:
            sizeLimit: 16Mi
        - name: tmp
          emptyDir:
            sizeLimit: 128Mi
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
            storage: ${{ values.storage.postgres }}
---
# PostgreSQL has only one replica, so maxUnavailable is 1. A stricter budget would block node drains.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: postgres
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: postgres
---
# Only PgBouncer can connect to the database.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: postgres
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: postgres
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: pgbouncer
      ports:
        - port: 5432
