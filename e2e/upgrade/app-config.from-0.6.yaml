# Layered over app-config.from-0.5.yaml for the recordings from 0.6.0 on.
agentWorkloads:
  provisioning:
    secrets:
      git: { token: only-for-tests-the-git-token }
  # Backstage doesn't merge lists, so this repeats the earlier entry.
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
