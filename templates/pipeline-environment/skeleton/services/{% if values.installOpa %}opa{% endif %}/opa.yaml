# An OPA server with the policy in policy.yaml. The backend uses it if agentWorkloads.policy.engine is opa, and
# policy.opa.url points to it.
# After you change the policy, restart it: kubectl rollout restart deployment/opa.
apiVersion: v1
kind: Service
metadata:
  name: opa
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: opa
spec:
  selector:
    app.kubernetes.io/name: opa
  ports:
    - name: http
      port: 8181
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: opa
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: opa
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
      app.kubernetes.io/name: opa
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: opa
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
      terminationGracePeriodSeconds: 10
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
        - name: opa
          image: ${{ values.images.opa | dump }}
          imagePullPolicy: IfNotPresent
          args:
            - run
            - --server
            - --addr=0.0.0.0:8181
            - --disable-telemetry
            - --set=decision_logs.console=true
            - /policy/gate.rego
          ports:
            - name: http
              containerPort: 8181
          readinessProbe:
            httpGet:
              path: /health?plugins
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /health
              port: http
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 20m
              memory: 64Mi
              ephemeral-storage: ${{ "64Mi" if values.reserveDisk else "16Mi" }}
            limits:
              cpu: 500m
              memory: 256Mi
              ephemeral-storage: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: policy
              mountPath: /policy
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: policy
          configMap:
            name: agent-workloads-policy
        - name: tmp
          emptyDir:
            sizeLimit: 8Mi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: opa
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: opa
---
# Only pods in the backend's namespace may connect, because anybody who reaches OPA can change its data, and so its verdicts.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: opa
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: opa
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ${{ values.portalNamespace }}
      ports:
        - port: 8181
