# Browserless runs Chrome as a service. It is licensed under the SSPL, and isn't part of Agent Workloads. Pages can reach
# the network only through the egress proxy of the step that opened them.
apiVersion: v1
kind: Service
metadata:
  name: browserless
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: browserless
spec:
  selector:
    app.kubernetes.io/name: browserless
  ports:
    - name: cdp
      port: 3000
      targetPort: cdp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: browserless
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: browserless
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
      app.kubernetes.io/name: browserless
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: browserless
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
        # The ID of the image's user, blessuser.
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
{%- endif %}
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: browserless
          image: ${{ values.images.browserless | dump }}
          imagePullPolicy: IfNotPresent
          env:
            - name: HOME
              value: /tmp
            - name: PORT
              value: '3000'
            # Limits concurrent sessions to what fits in memory. Further ones are queued, and get 429 if the queue is full.
            - name: CONCURRENT
              value: '4'
            - name: QUEUED
              value: '4'
            - name: TIMEOUT
              value: '60000'
            - name: TOKEN
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-browserless
                  key: token
          ports:
            - name: cdp
              containerPort: 3000
          readinessProbe:
            tcpSocket:
              port: cdp
            periodSeconds: 10
          resources:
            requests:
              cpu: 100m
              memory: 512Mi
              ephemeral-storage: ${{ "2Gi" if values.reserveDisk else "256Mi" }}
            limits:
              cpu: '2'
              memory: 2Gi
              ephemeral-storage: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: shm
              mountPath: /dev/shm
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 1Gi
        # Shared memory for Chrome's processes. It counts toward the memory limit.
        - name: shm
          emptyDir:
            medium: Memory
            sizeLimit: 512Mi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: browserless
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: browserless
---
# Only the steps that control the browser can reach it, and it can reach only their proxies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: browserless
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: browserless
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: agent-workloads.io/step
                operator: In
                values: [screenshot, dom]
      ports:
        - port: 3000
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - key: agent-workloads.io/step
                operator: In
                values: [screenshot, dom]
