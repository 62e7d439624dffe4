# PgBouncer lets many short-lived steps share a few PostgreSQL connections. It runs in transaction mode, so steps can't rely
# on session state. Any image with sh and pgbouncer works.
apiVersion: v1
kind: ConfigMap
metadata:
  name: pgbouncer
  labels:
    app.kubernetes.io/part-of: agent-workloads
data:
  pgbouncer.ini: |
    [databases]
    * = host=postgres port=5432
    [pgbouncer]
    listen_addr = *
    listen_port = 6432
    unix_socket_dir =
    auth_type = scram-sha-256
    auth_file = /tmp/users.txt
    pool_mode = transaction
    max_client_conn = 500
    default_pool_size = 10
    ignore_startup_parameters = extra_float_digits
    server_connect_timeout = 5
    server_login_retry = 1
  start.sh: |
    # The credentials are in no image and no ConfigMap: PgBouncer's list of users is made from the Secret. " is doubled in it.
    set -eu
    quoted() { printf '%s' "$1" | sed 's/"/""/g'; }
    umask 077
    printf '"%s" "%s"\n' "$(quoted "$POSTGRES_USER")" "$(quoted "$POSTGRES_PASSWORD")" >/tmp/users.txt
    exec pgbouncer /config/pgbouncer.ini
---
apiVersion: v1
kind: Service
metadata:
  name: pgbouncer
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: pgbouncer
spec:
  selector:
    app.kubernetes.io/name: pgbouncer
  ports:
    - name: postgres
      port: 6432
      targetPort: postgres
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pgbouncer
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: pgbouncer
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.annotations | length %}
  annotations: ${{ values.annotations | dump }}
{%- endif %}
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: pgbouncer
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: pgbouncer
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
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
{%- endif %}
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: pgbouncer
          image: ${{ values.images.pgbouncer | dump }}
          imagePullPolicy: IfNotPresent
          command: [sh, /config/start.sh]
          env:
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
              containerPort: 6432
          readinessProbe:
            tcpSocket:
              port: postgres
            periodSeconds: 10
          resources:
            requests:
              cpu: 10m
              memory: 32Mi
              ephemeral-storage: ${{ "64Mi" if values.reserveDisk else "16Mi" }}
            limits:
              cpu: 500m
              memory: 128Mi
              ephemeral-storage: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config
              mountPath: /config
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: pgbouncer
        - name: tmp
          emptyDir:
            sizeLimit: 8Mi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pgbouncer
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: pgbouncer
---
# Allows connections from the scraper, which saves checkpoints, and from the Job that creates their tables.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: pgbouncer
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: pgbouncer
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              agent-workloads.io/step: scraper
        - podSelector:
            matchLabels:
              agent-workloads.io/step: prepare
      ports:
        - port: 6432
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: postgres
      ports:
        - port: 5432
