# The people of the portal. With many, let the catalog read them from your directory instead:
# https://backstage.io/docs/integrations/
apiVersion: backstage.io/v1alpha1
kind: User
metadata: { name: ada }
spec:
  # The sign-in finds people by their address, or by the annotation agent-workloads.io/subject.
  profile: { displayName: Ada Example, email: ada@example.com }
  memberOf: [approvers, platform]
---
# They decide at gates, and launch workloads everywhere.
apiVersion: backstage.io/v1alpha1
kind: Group
metadata: { name: approvers, title: Approvers }
spec: { type: team, children: [] }
---
# They create and delete environments. Owners of an environment launch workloads there.
apiVersion: backstage.io/v1alpha1
kind: Group
metadata: { name: platform, title: Platform }
spec: { type: team, children: [] }
