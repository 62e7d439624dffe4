# Backstage's users and groups. If you have many, import them from your directory instead:
# https://backstage.io/docs/integrations/
# app-config.yaml names the two groups below.
apiVersion: backstage.io/v1alpha1
kind: User
metadata: { name: ada }
spec:
  # Sign-in matches users by their email address, or by the annotation agent-workloads.io/subject.
  profile: { displayName: Ada Example, email: ada@example.com }
  memberOf: [approvers, platform]
---
# Members decide at gates that name no other approvers.
apiVersion: backstage.io/v1alpha1
kind: Group
metadata: { name: approvers, title: Approvers }
spec: { type: team, children: [] }
---
# Members are administrators. They can create and delete environments, change the gates and policies of pipelines, and
# stop everything.
apiVersion: backstage.io/v1alpha1
kind: Group
metadata: { name: platform, title: Platform }
spec: { type: team, children: [] }
