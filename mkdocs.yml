# The documents as a site, for TechDocs and for mkdocs. The portal of `npm start` reads `nav` too.
site_name: Agent Workloads
docs_dir: docs
plugins: [techdocs-core]
# Links to files outside `docs` lead to the repository. TechDocs needs a setting for this: docs/how-to/show-documents.md.
hooks: [scripts/docs_links.py]
nav:
  - README.md
  - Tutorial:
      - tutorial/first-run.md
      - tutorial/watch-prices.md
      - tutorial/your-agent.md
  - How to:
      - how-to/agent-recipes.md
      - how-to/use-your-own-model.md
      - how-to/own-cluster.md
      - how-to/add-to-backstage.md
      - how-to/red-hat-developer-hub.md
      - how-to/run-in-production.md
      - how-to/provisioning.md
      - how-to/move-from-minio.md
      - how-to/control-runs.md
      - how-to/schedules.md
      - how-to/template-approval.md
      - how-to/ask-for-approval.md
      - how-to/ask-from-ci-and-agents.md
      - how-to/portal-actions.md
      - how-to/connect-an-ai-tool.md
      - how-to/write-a-policy.md
      - how-to/team-rules.md
      - how-to/audit-decisions.md
      - how-to/notifications.md
      - how-to/show-documents.md
      - how-to/add-a-field.md
  - Reference:
      - reference/gates.md
      - reference/visual-analysis.md
      - reference/life-of-a-workload.md
      - reference/security.md
      - reference/performance.md
      - reference/compatibility.md
      - reference/glossary.md
  - decisions/README.md
