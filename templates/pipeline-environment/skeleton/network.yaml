# Nothing connects to anything here, but for the paths below and those of each service's own file. A step of any pipeline reaches
# the name service, the API server and S3. With the label agent-workloads.io/reaches-model: 'true' it also reaches the model, and with
# agent-workloads.io/reaches-internet: 'true' public addresses.
{%- macro private() %}[10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]{% endmacro %}
{#- Where a service that is brought may be: a public address, or where the values say. Ports of pods differ from those of their Services. #}
{%- macro brought(port) %}
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: ${{ private() }}
        - ipBlock:
            cidr: ::/0
            except: ['fc00::/7', 'fe80::/10', '::1/128']
{%- for cidr in values.serviceCidrs %}
        - ipBlock:
            cidr: ${{ cidr }}
{%- endfor %}
      ports:
        - port: ${{ port }}
{%- if values.serviceNamespaces.length %}
    - to:
{%- for namespace in values.serviceNamespaces %}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ${{ namespace }}
{%- endfor %}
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
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: ${{ private() }}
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
      ports:
        - port: ${{ values.proxy.port }}
{%- endmacro %}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# Names. In the cluster's own name service, or in the cache that some clusters have on each node.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: names
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
        - ipBlock:
            cidr: 169.254.20.10/32
      ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
---
# Argo's executor, in every pod of a run, reports to the API server. That is no pod that could be selected, so its addresses
# count; the value apiServerCidrs narrows them. Steps have no token to speak with it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: runs-to-api-server
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  podSelector:
    matchExpressions:
      - key: workflows.argoproj.io/workflow
        operator: Exists
  policyTypes: [Egress]
  egress:
    - {% if values.apiServerCidrs.length %}to:
{%- for cidr in values.apiServerCidrs %}
        - ipBlock:
            cidr: ${{ cidr }}
{%- endfor %}
      {% endif %}ports:
        - port: 443
        - port: 6443
---
# Every pod of a run keeps its log and artifacts in S3.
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
${{- brought(values.ports.s3) }}
{%- endif %}
---
# The Job makes bucket and tables.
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
${{- brought(values.ports.s3) }}
{%- endif %}
{%- if values.pipeline == "change-component" %}
---
# A Git server with a private address. Public ones are in steps-to-internet.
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
{%- for cidr in values.serviceCidrs %}
        - ipBlock:
            cidr: ${{ cidr }}
{%- endfor %}
{%- for namespace in values.serviceNamespaces %}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ${{ namespace }}
{%- endfor %}
{%- endif %}
{%- elif values.postgresDsn %}
{%- if values.installPostgres %}
${{- installed("pgbouncer", 6432) }}
{%- else %}
${{- brought(values.ports.postgres) }}
{%- endif %}
---
# Checkpoints of the crawl.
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
${{- brought(values.ports.postgres) }}
{%- endif %}
{%- endif %}
---
{%- if values.pipeline == "change-component" or values.pipeline == "none" %}
# Public addresses, such as package registries. With allowed_hosts, also all of serviceNamespaces and serviceCidrs.
{%- else %}
# Public addresses. The steps of the shipped pipeline reach them only through their own egress proxy, which looks at every address that
# it connects to; this keeps them from private networks all the same. What allowed_hosts excepts must be in serviceNamespaces or serviceCidrs.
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
        - ipBlock:
            cidr: 0.0.0.0/0
            except: ${{ private() }}
        - ipBlock:
            cidr: ::/0
            except: ['fc00::/7', 'fe80::/10', '::1/128']
{%- if values.allowedHosts %}
{%- for cidr in values.serviceCidrs %}
        - ipBlock:
            cidr: ${{ cidr }}
{%- endfor %}
{%- for namespace in values.serviceNamespaces %}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ${{ namespace }}
{%- endfor %}
{%- endif %}
{%- if values.proxy %}
${{- companyProxy() }}
{%- endif %}
{%- if values.browserlessUrl %}
---
# The steps screenshot and dom drive the browser, which fetches its pages through their proxies. Nothing else connects to
# a pod of a run. A browser that is brought must have an address in serviceNamespaces or serviceCidrs to come back.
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
{%- elif values.serviceNamespaces.length or values.serviceCidrs.length %}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
{%- for cidr in values.serviceCidrs %}
        - ipBlock:
            cidr: ${{ cidr }}
{%- endfor %}
{%- for namespace in values.serviceNamespaces %}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ${{ namespace }}
{%- endfor %}
{%- else %}
  policyTypes: [Egress]
{%- endif %}
  egress:
{%- if values.installBrowserless %}
${{- installed("browserless", 3000) }}
{%- else %}
${{- brought(values.ports.browserless) }}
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
${{- brought(values.ports.litellm) }}
{%- endif %}
{%- if values.proxy.isForModel %}
${{- companyProxy() }}
{%- endif %}
{%- endif %}
