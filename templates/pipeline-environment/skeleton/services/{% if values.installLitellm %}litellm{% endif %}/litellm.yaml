# LiteLLM: one OpenAI-compatible door to the models, with its own key. The key of the models behind it is in Secret
# agent-workloads-litellm-upstream and nowhere else.
apiVersion: v1
kind: ConfigMap
metadata:
  name: litellm
  labels:
    app.kubernetes.io/part-of: agent-workloads
data:
  config.yaml: |
    model_list:
{%- for one in values.litellmModels %}
      - model_name: ${{ one.name | dump }}
        litellm_params:
          model: ${{ one.model | dump }}
{%- if one.apiBase %}
          api_base: ${{ one.apiBase | dump }}
{%- endif %}
          api_key: os.environ/UPSTREAM_API_KEY
{%- endfor %}
    litellm_settings:
      # Agents may send a parameter that a model does not know, e.g. a temperature.
      drop_params: true
      # The steps try again themselves, and know for how long.
      num_retries: 0
      request_timeout: 300
      telemetry: false
---
apiVersion: v1
kind: Service
metadata:
  name: litellm
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: litellm
spec:
  selector:
    app.kubernetes.io/name: litellm
  ports:
    - name: http
      port: 4000
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: litellm
  labels:
    app.kubernetes.io/part-of: agent-workloads
    app.kubernetes.io/name: litellm
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: litellm
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: litellm
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: litellm
          image: ${{ values.images.litellm | dump }}
          imagePullPolicy: IfNotPresent
          args: [--config, /config/config.yaml, --port, '4000']
          envFrom:
            - configMapRef:
                name: agent-workloads-proxy
                optional: true
            - secretRef:
                name: agent-workloads-proxy
                optional: true
          env:
            # Otherwise it ignores the variables of the proxy.
            - name: AIOHTTP_TRUST_ENV
              value: 'True'
            - name: HOME
              value: /tmp
            - name: PYTHONDONTWRITEBYTECODE
              value: '1'
            - name: LITELLM_MODE
              value: PRODUCTION
            # Prices of models come with the image, not from the network at every start.
            - name: LITELLM_LOCAL_MODEL_COST_MAP
              value: 'True'
            - name: DISABLE_ADMIN_UI
              value: 'True'
            - name: LITELLM_MASTER_KEY
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-litellm
                  key: api_key
            - name: UPSTREAM_API_KEY
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-litellm-upstream
                  key: api_key
          ports:
            - name: http
              containerPort: 4000
          startupProbe:
            httpGet:
              path: /health/liveliness
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /health/readiness
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /health/liveliness
              port: http
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 100m
              memory: 512Mi
              ephemeral-storage: 64Mi
            limits:
              cpu: '1'
              memory: 2Gi
              ephemeral-storage: 512Mi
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
            name: litellm
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: litellm
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: litellm
---
# Only steps with this label ask; the models are outside, or where serviceNamespaces and serviceCidrs say.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: litellm
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: litellm
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              agent-workloads.io/reaches-model: 'true'
      ports:
        - port: 4000
  egress:
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
        - ipBlock:
            cidr: ::/0
            except: ['fc00::/7', 'fe80::/10', '::1/128']
{%- for cidr in values.serviceCidrs %}
        - ipBlock:
            cidr: ${{ cidr }}
{%- endfor %}
{%- for namespace in values.serviceNamespaces %}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ${{ namespace }}
{%- endfor %}
