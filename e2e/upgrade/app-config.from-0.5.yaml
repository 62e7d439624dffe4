# Layered over app-config.yaml for the recordings from 0.5.0 on. Earlier ones didn't list these templates.
agentWorkloads:
  integrity:
    retiredKeys:
      - key: only-for-tests-the-key-before-the-rotation
  connectedNamespaces:
    - namespace: team-platform
      cluster: embedded
      owner: group:default/platform
      approvers: [group:default/approvers, group:default/platform]
      unknownRequester: twoApprovers
      templates:
        - { name: plan-and-apply, parameters: [stack] }
        - { name: release, parameters: [version] }
        - { name: publish, parameters: [version] }
      approvalRules:
        - name: production
          match: { template: release, step: production }
          approvers: [group:default/release-managers]
          requiredApprovals: 2
      artifacts: { bucket: agent-artifacts, prefix: team-platform }
