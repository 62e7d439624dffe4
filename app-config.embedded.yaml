# `npm start` layers this over app-config.yaml, but only when it uses the embedded cluster.
agentWorkloads:
  policy:
    settings:
      # Teams' rules can auto-approve actions with low confidence, but not destructive ones.
      teams_may_overrule:
        reasons: [confidence-low, confidence-unknown, action-confidence-low]
        amountPerDay: { EUR: 500 }
        actionsPerDay: 50
  # A team's own Argo workflows: docs/how-to/connect-a-namespace.md.
  connectedNamespaces:
    - namespace: team-platform
      cluster: embedded
      owner: group:default/platform
      approvers: [group:default/approvers]
      showAllRuns: true
      operators: ['{owner}']
      templates:
        - name: plan-and-apply
          parameters: [stack]
          # Without this list, only the owner could launch the template.
          launchers:
            &launchers [
              '{owner}',
              group:default/market-research,
              group:default/approvers,
            ]
        - { name: release, parameters: [version], launchers: *launchers }
        - {
            name: sales-report,
            parameters: [env, month, fail-first-try],
            launchers: *launchers,
          }
        - { name: smoke-test, parameters: '*', launchers: *launchers }
      approvalRules:
        - name: production
          match:
            template: release
            parameters:
              env: { except: [dev, staging] }
          approvers: [group:default/release-managers]
          requiredApprovals: 2
        - name: production-report
          beforeStart: true
          match:
            template: sales-report
            parameters:
              env: { except: [staging] }
          approvers: [group:default/approvers]
      artifacts: { bucket: agent-artifacts, prefix: team-platform }
    # The namespaces of the template Argo namespace: docs/how-to/connect-a-namespace.md.
    - namespace: jobs-*
      cluster: embedded
      owner: group:default/platform
      approvers: [group:default/approvers]
      showAllRuns: true
      templates: [{ name: '*', parameters: '*' }]
      approvalRules:
        - name: production
          beforeStart: true
          match:
            template: '*'
            parameters:
              env: { except: [dev, staging] }
          approvers: [group:default/approvers]
