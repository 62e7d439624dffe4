# Binds the ClusterRoles from install/ in this namespace. An environment defines no roles of its own.
# Lets Argo's executor report the outputs of steps.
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
    namespace: ${{ values.namespace | dump }}
---
# Lets the backend see and run the workloads in this namespace.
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
# Lets the provisioner change and delete this environment on behalf of Backstage users.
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
{%- if values.readerGroup %}
---
# Lets the team read its workloads, Workflows, pods and logs with kubectl, but no Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-reader
  labels:
    app.kubernetes.io/part-of: agent-workloads
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-reader
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: ${{ values.readerGroup | dump }}
{%- endif %}
{%- if values.installS3 %}
---
# Lets the backend read the steps' S3 credentials, to show artifacts from this environment's own store.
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
