# Who does what here. The ClusterRoles come with install/: an environment binds them, it makes no rights.
# Argo's executor reports a step's outputs, and nothing else.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-workflow
  labels:
    app.kubernetes.io/part-of: agent-workloads
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-workflow
subjects:
  - kind: ServiceAccount
    name: agent-workloads-workflow
    namespace: ${{ values.namespace }}
---
# The portal runs the workloads of this namespace. Without this binding it can't even see them.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-portal
  labels:
    app.kubernetes.io/part-of: agent-workloads
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-portal-environment
subjects:
{%- if values.portalUser %}
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: ${{ values.portalUser | dump }}
{%- else %}
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: ${{ values.portalNamespace }}
{%- endif %}
---
# The portal's provisioner applied this environment, and applies changes and its removal. It has no rights elsewhere.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-provisioner
  labels:
    app.kubernetes.io/part-of: agent-workloads
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-provisioner-environment
subjects:
{%- if values.provisionerUser %}
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: ${{ values.provisionerUser | dump }}
{%- else %}
  - kind: ServiceAccount
    name: agent-workloads-provisioner
    namespace: ${{ values.portalNamespace }}
{%- endif %}
{%- if values.installS3 %}
---
# The portal shows artifacts that lie in this environment's own object store: it reads them as the steps do.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-portal-object-store
  labels:
    app.kubernetes.io/part-of: agent-workloads
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-portal-object-store
subjects:
{%- if values.portalUser %}
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: ${{ values.portalUser | dump }}
{%- else %}
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: ${{ values.portalNamespace }}
{%- endif %}
{%- endif %}
