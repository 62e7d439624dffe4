# Backstage's users and groups. If you have many, import them from your directory instead:
# https://backstage.io/docs/integrations/
# The groups get the permissions below from the example permission policy in this repository's image.
apiVersion: backstage.io/v1alpha1
kind: User
metadata: { name: ada }
spec:
  # Sign-in matches users by their email address, or by the annotation agent-workloads.io/subject.
  profile: { displayName: Ada Example, email: ada@example.com }
  memberOf: [approvers, platform]
---
# Members decide at gates that name no other approvers. They can launch workloads in every environment, and create pipelines.
apiVersion: backstage.io/v1alpha1
kind: Group
metadata: { name: approvers, title: Approvers }
spec: { type: team, children: [] }
---
# Members can create and delete environments, change the gates and policies of pipelines, and use the emergency stop.
# An environment's owners can launch workloads in it.
apiVersion: backstage.io/v1alpha1
kind: Group
metadata: { name: platform, title: Platform }
spec: { type: team, children: [] }
