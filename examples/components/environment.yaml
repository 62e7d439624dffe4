# Values of the sample change environment of `npm start`. The embedded cluster adds its own services and paths.
pipeline: change-component
title: Sample changes
description: Changes the sample components, whose Git repositories are on this machine.
owner: group:default/platform
launchers: ['*']
system: system:default/online-shop
bucket: sample-changes
allowedHosts: ''
gitProvider: git
pipelineDescription: >-
  Changes a sample component, and pushes a branch after its owner approves the diff. The prefilled command upgrades it to Node.js 26.
  The local cluster doesn't isolate steps, so a command or coding agent runs on this machine, with access to your files and credentials.
defaultCommand: >-
  for file in .nvmrc Dockerfile package.json; do if [ -f $file ]; then
  sed -e 's/^2[0-5]$/26/' -e 's/node:2[0-5]/node:26/' -e 's/">=2[0-5]"/">=26"/' $file > $file.new && mv $file.new $file; fi; done
