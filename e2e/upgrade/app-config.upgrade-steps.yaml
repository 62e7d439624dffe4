# What the release notes tell an installation that wants its users to keep the access that they had.
agentWorkloads:
  administrators: ['*']
