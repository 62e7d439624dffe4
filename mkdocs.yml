# The docs as a site, for TechDocs and for mkdocs. The Backstage of `npm start` reads `nav` too.
site_name: Agent Workloads
docs_dir: docs
plugins: [techdocs-core]
# Links to files outside `docs` lead to the repository. TechDocs needs a setting for this: docs/how-to/show-documents.md.
hooks: [scripts/docs_links.py]
nav:
  - README.md
  - Get started:
      - tutorial/first-run.md
      - tutorial/your-agent.md
      - tutorial/watch-prices.md
      - how-to/quick-start.md
  - Request approvals:
      - how-to/ask-for-approval.md
      - how-to/ask-from-ci-and-agents.md
      - how-to/connect-an-ai-tool.md
      - how-to/template-approval.md
      - how-to/portal-actions.md
  - Run agents:
      - how-to/use-a-coding-agent.md
      - how-to/agent-recipes.md
      - how-to/write-a-pipeline.md
      - how-to/use-your-own-model.md
      - how-to/schedules.md
      - how-to/control-runs.md
  - Govern:
      - how-to/write-a-policy.md
      - how-to/team-rules.md
      - how-to/notifications.md
      - how-to/audit-decisions.md
  - Install and operate:
      - how-to/own-cluster.md
      - how-to/add-to-backstage.md
      - how-to/red-hat-developer-hub.md
      - how-to/run-in-production.md
      - how-to/provisioning.md
      - how-to/corporate-proxy.md
      - how-to/back-up-and-restore.md
      - how-to/upgrade.md
      - how-to/update-litellm.md
      - how-to/move-from-minio.md
      - how-to/show-documents.md
  - Reference:
      - reference/gates.md
      - reference/life-of-a-workload.md
      - reference/agent-contract.md
      - reference/approvals-api.md
      - reference/approval-clients.md
      - reference/approval-step.md
      - reference/backstage-actions.md
      - reference/mcp-server.md
      - reference/policies.md
      - reference/notifications.md
      - reference/signed-records.md
      - reference/visual-analysis.md
      - reference/models.md
      - reference/local-environment.md
      - reference/installation.md
      - reference/provisioning.md
      - reference/monitoring.md
      - reference/troubleshooting.md
      - reference/security.md
      - reference/performance.md
      - reference/compatibility.md
      - reference/release-notes.md
      - reference/glossary.md
  - Contribute:
      - how-to/add-a-field.md
      - decisions/README.md
