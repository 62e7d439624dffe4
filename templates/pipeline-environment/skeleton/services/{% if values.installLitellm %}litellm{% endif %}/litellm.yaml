# LiteLLM: an OpenAI-compatible gateway to the models. It uses three Secrets:
# - agent-workloads-litellm: the key of the steps. It can only call models (see auth.py).
# - agent-workloads-litellm-master: the master key. Pipelines must not use it.
# - agent-workloads-litellm-upstream: the key of the model provider.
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
      # Otherwise streams of /v1/messages have no price.
      include_cost_in_streaming_usage: true
    general_settings:
      custom_auth: auth.authenticate
  auth.py: |
    """Limits the steps' key to model calls. LiteLLM's own virtual keys would need a database."""
    import os
    from hmac import compare_digest

    from fastapi import HTTPException, Request
    from litellm.proxy._types import LitellmUserRoles, UserAPIKeyAuth
    from openai.types import completion_create_params as completions, embedding_create_params as embeddings
    from openai.types.chat import completion_create_params as chat
    from openai.types.responses import response_create_params as responses

    MODEL_PATHS = {"/chat/completions", "/completions", "/responses", "/responses/compact", "/messages", "/messages/count_tokens", "/embeddings"}
    # LiteLLM also reads its own settings from a request, such as api_base and credentials, and blocks only some of them.
    PARAMETERS = {
        *chat.CompletionCreateParamsBase.__annotations__,
        *completions.CompletionCreateParamsBase.__annotations__,
        *responses.ResponseCreateParamsBase.__annotations__,
        *embeddings.EmbeddingCreateParams.__annotations__,
        "stream",
        # Codex
        "client_metadata",
        # Anthropic
        "system", "stop_sequences", "thinking", "top_k", "cache_control", "context_management", "output_config", "output_format",
        # vLLM and Ollama
        "min_p", "repetition_penalty", "chat_template_kwargs", "num_ctx", "keep_alive",
    }


    def matches(api_key: str | None, variable: str) -> bool:
        expected = os.environ[variable].strip()
        return bool(expected) and compare_digest((api_key or "").encode(), expected.encode())


    async def check_model_call(request: Request) -> None:
        # request.url would depend on the Host header.
        path = request.scope["path"].removeprefix("/v1")
        if (request.method, path) == ("GET", "/models"):
            return
        if request.method != "POST" or path not in MODEL_PATHS:
            raise HTTPException(403, "This key can only call models.")
        # LiteLLM would parse a form, and so find other parameters than this check does.
        if "form" in request.headers.get("content-type", "").lower():
            raise HTTPException(415, "Send the request as application/json.")
        unknown = sorted(set(await request.json()) - PARAMETERS)
        if unknown:
            raise HTTPException(403, f"This key can't set {', '.join(unknown)}. Remove it from the request.")


    async def authenticate(request: Request, api_key: str) -> UserAPIKeyAuth:
        # The steps' key comes first, so it stays limited even if both Secrets have the same value.
        if matches(api_key, "STEPS_API_KEY"):
            await check_model_call(request)
            return UserAPIKeyAuth(key_alias="steps", user_role=LitellmUserRoles.INTERNAL_USER)
        if matches(api_key, "LITELLM_MASTER_KEY"):
            return UserAPIKeyAuth(key_alias="master", user_role=LitellmUserRoles.PROXY_ADMIN)
        raise HTTPException(401, "The API key is not valid.")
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
      app.kubernetes.io/name: litellm
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: agent-workloads
        app.kubernetes.io/name: litellm
{%- for key, value in values.labels %}
        ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
      annotations:
{%- for key, value in values.annotations %}
        ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
        # LiteLLM reads its ConfigMap only at startup. A new value here restarts the pod.
        agent-workloads.io/config-revision: ${{ [values.templateVersion, values.litellmModels] | dump | dump }}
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
            # Without AIOHTTP_TRUST_ENV, LiteLLM ignores HTTP_PROXY and HTTPS_PROXY.
            - name: AIOHTTP_TRUST_ENV
              value: 'True'
            - name: HOME
              value: /tmp
            - name: PYTHONDONTWRITEBYTECODE
              value: '1'
            - name: LITELLM_MODE
              value: PRODUCTION
            # Uses the model prices in the image, instead of downloading them at every start.
            - name: LITELLM_LOCAL_MODEL_COST_MAP
              value: 'True'
            - name: DISABLE_ADMIN_UI
              value: 'True'
            - name: LITELLM_MASTER_KEY
              valueFrom:
                secretKeyRef:
                  name: agent-workloads-litellm-master
                  key: master_key
            - name: STEPS_API_KEY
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
              ephemeral-storage: ${{ "512Mi" if values.reserveDisk else "64Mi" }}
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
# Only steps with the label below can call LiteLLM. It can reach models at public addresses, and in serviceNamespaces and
# serviceCidrs.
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
            except: [10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16{% if values.networkRules == "strict" %}, 168.63.129.16/32, 192.0.0.0/24, 198.18.0.0/15, 240.0.0.0/4{% endif %}]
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
              kubernetes.io/metadata.name: ${{ namespace | dump }}
{%- endfor %}
{%- if values.proxy and values.networkRules == "strict" and values.egress.proxy.cidrs | length %}
    # Lets LiteLLM reach model providers through the company's HTTP proxy.
    - to:
{%- for cidr in values.egress.proxy.cidrs %}
        - ipBlock:
            cidr: ${{ cidr }}
{%- endfor %}
      ports:
        - port: ${{ values.proxy.port }}
{%- endif %}
