# The entry for https://backstage.io/plugins. A release has a copy with the repository and the date filled in. Submit
# that to backstage/backstage as microsite/data/plugins/agent-workloads.yaml.
title: Agent Workloads
author: The Agent Workloads maintainers
authorUrl: https://github.com/OWNER/REPOSITORY
category: CI/CD
description: Launch Argo workflows and AI agents from Backstage, approve their runs, and scaffold namespaces for them.
documentation: https://github.com/OWNER/REPOSITORY#readme
npmPackageName: '@agent-workloads/backstage-plugin-agent-workloads'
addedDate: 'YYYY-MM-DD'
status: active
