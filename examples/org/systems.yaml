apiVersion: backstage.io/v1alpha1
kind: System
metadata:
  name: competitor-intelligence
  title: Competitor Intelligence
  description: What Market Research knows about other companies' offers
spec:
  owner: group:default/market-research
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: visual-analysis
  title: Visual Analysis
  description: The pipeline that reads, screenshots and summarizes websites
  # Its page shows the runs of this pipeline.
  annotations:
    agent-workloads.io/cluster: embedded
    agent-workloads.io/namespace: agent-workloads-demo
    agent-workloads.io/pipeline: visual-analysis-template
spec:
  type: agent-pipeline
  lifecycle: experimental
  owner: group:default/market-research
  system: competitor-intelligence
