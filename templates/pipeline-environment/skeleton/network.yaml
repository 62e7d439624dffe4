# All traffic is denied, except for the rules below and those in each service's file. Every step reaches DNS, the API server and S3.
# With the label agent-workloads.io/reaches-model: 'true' it also reaches the model, and with
# agent-workloads.io/reaches-internet: 'true' public addresses.
{%- macro publicPeers() %}
        - ipBlock:
            cidr: 0.0.0.0/0
{#- Clusters also take pod addresses from the last three ranges. 168.63.129.16 is Azure's host agent. #}
            except: [10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16{% if values.networkRules == "strict" %}, 168.63.129.16/32, 192.0.0.0/24, 198.18.0.0/15, 240.0.0.0/4{% endif %}]
        - ipBlock:
            cidr: ::/0
            except: ['fc00::/7', 'fe80::/10', '::1/128']
{%- endmacro %}
{%- macro peers(cidrs, namespaces) %}
{%- for cidr in cidrs %}
        - ipBlock:
            cidr: ${{ cidr }}
{%- endfor %}
{%- for namespace in namespaces %}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ${{ namespace | dump }}
{%- endfor %}
{%- endmacro %}
{#- A rule without peers would allow every address, so it is left out. #}
{%- macro brought(service) %}
{%- if service.isPublic or service.cidrs.length %}
    - to:
{%- if service.isPublic %}${{ publicPeers() }}{% endif %}
${{- peers(service.cidrs, []) }}
      ports:
        - port: ${{ service.port }}
{%- endif %}
{%- if service.namespaces.length %}
    - to:
${{- peers([], service.namespaces) }}
{%- endif %}
{%- endmacro %}
{%- macro installed(name, port) %}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: ${{ name }}
      ports:
        - port: ${{ port }}
{%- endmacro %}
{#- Only its port: a step that reaches the proxy must not reach other services beside it. -#}
{%- macro companyProxy() %}
{%- set proxy = values.egress.proxy %}
{%- if proxy.isPublic or proxy.cidrs.length or proxy.namespaces.length %}
    - to:
{%- if proxy.isPublic %}${{ publicPeers() }}{% endif %}
${{- peers(proxy.cidrs, proxy.namespaces) }}
      ports:
        - port: ${{ proxy.port }}
{%- endif %}
{%- endmacro %}
{#- Two policies have them, so that a change can restore either. #}
{%- macro recordedValues() %}
{%- if values.networkRules == "strict" %}
  annotations:
    # Records the template values that these NetworkPolicies were generated from, so that the form "Change this
    # environment" can be prefilled with them.
    agent-workloads.io/network-values: '{"dnsPeers":${{ values.dnsPeers | dump }}
{%- for name in ["serviceNamespaces", "serviceCidrs", "apiServerCidrs", "apiServerPorts", "s3Cidrs", "postgresCidrs", "browserlessCidrs", "litellmCidrs"] %}
{%- if values[name].length %},"${{ name }}":${{ values[name] | dump }}{% endif %}
{%- endfor %}}'
{%- endif %}
{%- endmacro %}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  labels:
    app.kubernetes.io/part-of: agent-workloads
${{- recordedValues() }}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# Allows DNS queries to the resolvers in the template value dnsPeers, each on its port. With networkRules: legacy, it
# always allows kube-dns instead.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: names
  labels:
    app.kubernetes.io/part-of: agent-workloads
${{- recordedValues() }}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
{%- for resolver in values.egress.dns %}
    - to:
{%- if resolver.namespace %}${{ peers([], [resolver.namespace]) }}{% endif %}
{%- if resolver.podLabels %}
          podSelector:
            matchLabels: ${{ resolver.podLabels | dump }}
{%- endif %}
${{- peers(resolver.cidrs or [], []) }}
      ports:
        - port: ${{ resolver.port }}
          protocol: UDP
        - port: ${{ resolver.port }}
          protocol: TCP
{%- endfor %}
---
# Lets Argo's executor, which runs in every step's pod, report to the API server. NetworkPolicies match the server's
# endpoints instead of its Service, so apiServerCidrs and apiServerPorts list those. The steps themselves have no token.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: runs-to-api-server
  labels:
    app.kubernetes.io/part-of: agent-workloads
{%- if values.egress.apiServer.isDiscovered %}
  annotations:
    # Marks the API server's addresses in this rule as auto-detected. They can change, so the Setup page in Backstage
    # asks you to set a stable range in apiServerCidrs.
    agent-workloads.io/discovered: 'true'
{%- endif %}
spec:
  podSelector:
    matchExpressions:
      - key: workflows.argoproj.io/workflow
        operator: Exists
  policyTypes: [Egress]
  egress:
    - ports:
{%- for port in values.egress.apiServer.ports %}
        - port: ${{ port }}
{%- endfor %}
{%- if values.egress.apiServer.cidrs.length %}
      to:
${{- peers(values.egress.apiServer.cidrs, []) }}
{%- endif %}
---
# Lets every step store its log and artifacts in S3.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: runs-to-s3
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchExpressions:
      - key: workflows.argoproj.io/workflow
        operator: Exists
  policyTypes: [Egress]
  egress:
{%- if values.installS3 %}
${{- installed(values.s3Server, 9000) }}
{%- else %}
${{- brought(values.egress.s3) }}
{%- endif %}
{%- if values.egress.s3Credentials %}
---
# Lets steps and the Job in prepare.yaml reach the endpoint that exchanges a service account token for S3 credentials.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: s3-credentials
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/name
        operator: NotIn
        values: [browserless, litellm, opa, pgbouncer, postgres]
  policyTypes: [Egress]
  egress:
${{- brought(values.egress.s3Credentials) }}
{%- endif %}
---
# Lets the Job in prepare.yaml create the bucket and the database tables.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: prepare-to-services
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      agent-workloads.io/step: prepare
  policyTypes: [Egress]
  egress:
{%- if values.installS3 %}
${{- installed(values.s3Server, 9000) }}
{%- else %}
${{- brought(values.egress.s3) }}
{%- endif %}
{%- if values.pipeline == "change-component" %}
---
# Lets the steps that use Git reach everything in the template values serviceNamespaces and serviceCidrs, which must cover
# a Git server with a private address. steps-to-internet covers public ones.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: steps-to-git
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchExpressions:
      - key: agent-workloads.io/step
        operator: In
        values: [inspect, checkout, pull-request]
  policyTypes: [Egress]
{%- if values.serviceCidrs.length or values.serviceNamespaces.length %}
  egress:
    - to:
${{- peers(values.serviceCidrs, values.serviceNamespaces) }}
{%- endif %}
{%- elif values.postgresDsn %}
{%- if values.installPostgres %}
${{- installed("pgbouncer", 6432) }}
{%- else %}
${{- brought(values.egress.postgres) }}
{%- endif %}
---
# Lets the crawler save its checkpoints in PostgreSQL.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: scraper-to-postgres
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      agent-workloads.io/step: scraper
  policyTypes: [Egress]
  egress:
{%- if values.installPostgres %}
${{- installed("pgbouncer", 6432) }}
{%- else %}
${{- brought(values.egress.postgres) }}
{%- endif %}
{%- endif %}
---
{%- if values.pipeline == "change-component" or values.pipeline == "none" %}
# Lets steps with the label reaches-internet connect to public addresses, such as package registries. If allowed_hosts
# is set, they can also reach everything in the template values serviceNamespaces and serviceCidrs.
{%- else %}
# Lets steps with the label reaches-internet connect to public addresses. If allowed_hosts is set, this also opens
# everything in the template values serviceNamespaces and serviceCidrs, which must cover those hosts. Other private
# addresses stay blocked, even if a step's own address check fails. An HTTP proxy must block them itself.
{%- endif %}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: steps-to-internet
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      agent-workloads.io/reaches-internet: 'true'
  policyTypes: [Egress]
  egress:
    - to:
${{- publicPeers() }}
{%- if values.allowedHosts %}
${{- peers(values.serviceCidrs, values.serviceNamespaces) }}
{%- endif %}
{%- if values.proxy %}
${{- companyProxy() }}
{%- endif %}
{%- if values.browserlessUrl %}
---
# The steps `screenshot` and `dom` (price extraction) control a remote browser, which fetches pages through a proxy in
# the step's pod. No other step accepts connections. If you use your own browser, it must be covered by the template
# value serviceNamespaces, serviceCidrs or browserlessCidrs. Everything that those cover can then reach these two steps.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: screenshot-and-browser
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchExpressions:
      - key: agent-workloads.io/step
        operator: In
        values: [screenshot, dom]
{%- if values.installBrowserless %}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: browserless
{%- elif values.serviceNamespaces.length or values.egress.browserless.cidrs.length %}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
${{- peers(values.egress.browserless.cidrs, values.serviceNamespaces) }}
{%- else %}
  policyTypes: [Egress]
{%- endif %}
  egress:
{%- if values.installBrowserless %}
${{- installed("browserless", 3000) }}
{%- else %}
${{- brought(values.egress.browserless) }}
{%- endif %}
{%- endif %}
{%- if values.litellmUrl %}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: steps-to-model
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      agent-workloads.io/reaches-model: 'true'
  policyTypes: [Egress]
  egress:
{%- if values.installLitellm %}
${{- installed("litellm", 4000) }}
{%- else %}
${{- brought(values.egress.litellm) }}
{%- endif %}
{%- if values.proxy.isForModel %}
${{- companyProxy() }}
{%- endif %}
{%- endif %}
{%- if values.testIsolation %}
---
# The trial run (trial.yaml) tests network isolation by connecting to a listener pod. This opens the listener's port to
# all sources, so that a blocked connection can only be due to the egress rules of the steps.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: trial-listener
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      agent-workloads.io/trial: listener
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 6443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: trial-to-listener
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchLabels:
      agent-workloads.io/trial: allowed
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              agent-workloads.io/trial: listener
      ports:
        - port: 6443
{%- endif %}
