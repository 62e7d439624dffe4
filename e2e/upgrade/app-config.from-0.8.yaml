# Layered over app-config.from-0.7.yaml for the recordings from 0.8.0 on. Backstage doesn't merge lists, so this repeats
# the earlier namespaces.
agentWorkloads:
  connectedNamespaces:
    - namespace: team-platform
      cluster: embedded
      owner: group:default/platform
      approvers: [group:default/approvers, group:default/platform]
      unknownRequester: twoApprovers
      showAllRuns: true
      templates:
        - { name: plan-and-apply, parameters: [stack] }
        - { name: release, parameters: [version] }
        - { name: publish, parameters: [version] }
        - { name: publish-and-announce, parameters: [version] }
        - { name: sales-report, parameters: [env] }
      approvalRules:
        - name: production
          match: { template: release, step: production }
          approvers: [group:default/release-managers]
          requiredApprovals: 2
        - name: production-report
          beforeStart: true
          match: { template: sales-report, parameters: { env: production } }
          approvers: [group:default/release-managers]
          requiredApprovals: 2
      artifacts: { bucket: agent-artifacts, prefix: team-platform }
    - namespace: team-orders
      cluster: embedded
      owner: group:default/orders
      approvers: [group:default/release-managers, group:default/orders]
      templates:
        - { name: deploy, parameters: [version] }
        - { name: preview, parameters: [version] }
      approvalRules:
        - name: deployments
          beforeStart: true
          match: { template: deploy }
          approvers: [group:default/release-managers, group:default/orders]
          requiredApprovals: 2
    - namespace: team-reports
      cluster: embedded
      owner: group:default/platform
      readOnly: true
    - namespace: jobs-*
      cluster: embedded
      owner: group:default/platform
      approvers: [group:default/approvers]
      showAllRuns: true
      templates: [{ name: '*', parameters: '*' }]
    - namespace: team-data
      cluster: embedded
      owner: group:default/platform
      approvers:
        - group:default/approvers
        - group:default/market-research
        - group:default/platform
      showAllRuns: true
      operators: ['{owner}']
