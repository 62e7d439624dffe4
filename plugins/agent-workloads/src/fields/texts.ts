/* Texts of the fields for software templates. */
export const fieldMessages = {
  gaps: 'Some may be missing in this list',
  cluster: {
    title: 'Cluster',
    failed: 'The page could not load the clusters',
    empty: 'This portal has no cluster',
    emptyText:
      'An administrator can add clusters in the portal’s config, under agentWorkloads.clusters.',
    healthy: 'connected',
    unhealthy: 'not connected',
    unhealthyHelp: 'The portal can’t reach this cluster: {{message}}',
    unhealthyDefault: 'it does not answer.',
  },
  environment: {
    title: 'Environment',
    help: 'A namespace that is prepared for runs.',
    first: 'Choose a cluster first.',
    failed: 'The page could not load the environments',
    empty: 'You can see no environment in “{{cluster}}”',
    emptyText:
      'Ask your platform team for one, or make one with the template “Set up a pipeline environment”.',
    where: '{{namespace}} · {{owner}}',
    unowned: 'no owner',
  },
  pipeline: {
    title: 'Pipeline',
    first: 'Choose an environment first.',
    failed: 'The page could not load the pipelines',
    empty: 'There are no pipelines in “{{namespace}}”',
    emptyText: 'You can make one with the template “New pipeline”.',
    unknown: 'There is no pipeline “{{name}}” in this environment.',
    broken: 'You can’t launch “{{name}}”: {{problems}}',
    name: 'Name',
    exists: 'This pipeline exists. The last page shows what you change.',
    partly: 'This form can’t show all of it.',
    change: 'Start with its values of today',
    unchecked: 'The portal could not check this name: {{message}}',
  },
  parameters: {
    title: 'Parameters',
    first: 'Choose a pipeline first. Its parameters appear here.',
    none: 'This pipeline has no parameters to set.',
    problem: '{{name}}: {{problem}}',
  },
  names: { twice: 'Two of them have the name “{{name}}”. Rename one.' },
  urls: { none: 'This pipeline takes no pages.' },
  changes: {
    title: 'What changes',
    failed: 'The portal could not read what exists',
    refused: 'This exists already, and you may not change it.',
    unreadable:
      'The portal can’t read or apply this for you, but you can open a pull request. {{reason}}',
    new: 'This is new. It replaces nothing.',
    earlier:
      'An earlier environment had this name. If the bucket has the same name, too, the new environment gets the old files.',
    none: 'Nothing changes.',
    renews:
      'This renews the parts that an older version of the template made, e.g. the first pipeline and the network rules.',
    some: 'This exists already. You change:',
    nothing: 'nothing',
    gone: 'This does not exist any more.',
    noForms: 'This portal has no page for software templates.',
    yes: 'yes',
    no: 'no',
    missing:
      'Somebody has deleted these parts. They come back with the values of this form, so look at its limits: {{parts}}',
    notInForm:
      'The form can’t show these parts, and would replace them: {{parts}}',
    managed:
      'This belongs to {{managers}}, so the portal does not change it. Choose “Only open a pull request”, or copy the new text from the result.',
    minio:
      'MinIO gets no security fixes any more. Go back, and choose another object store.',
    resized:
      'Kubernetes does not change the size of the volume of {{names}} in this way. Enter the old size, and enlarge its PersistentVolumeClaim with kubectl.',
    tooLarge:
      'The volumes of the installed services do not fit into the limit of storage.',
    unused:
      'The environment does not use these services, but they go on running with their data: {{names}}.',
    service: 'The service {{service}} with all its data',
    kept: 'runs',
    deleted: 'deleted for good',
    secrets:
      'The portal does not create these Secrets. Create them now, or as soon as the namespace exists:',
    waiting: 'These runs wait for a decision: {{names}}.',
    schedules:
      'These schedules use it: {{names}}. If their values do not fit afterwards, the result of this task and their pages say so.',
    confirm:
      'I know that files and checkpoints do not move to their new place, and that waiting runs can lose theirs.',
    outdated:
      'The form did not begin with what exists under this name now. So the list also shows what you would undo.',
    confirmUndo: 'I have looked at each line of the list.',
    unread:
      'Wait until the form says what changes. If the portal can’t read it, try again there.',
    unconfirmed:
      'Confirm that you know what happens, or change the fields back.',
  },
  removal: {
    title: 'Type the name of the namespace',
    failed: 'The portal could not read what ends with the environment',
    refused: 'You may not remove this environment.',
    waiting: 'These runs wait for a decision, and end without it: {{names}}.',
    running_one: '{{count}} other run ends.',
    running_other: '{{count}} other runs end.',
    schedules: 'These schedules end: {{names}}.',
    pipelines: 'These pipelines go: {{names}}.',
    bucket: 'Files in the bucket {{bucket}} stay.',
    noBucket: 'The environment names no bucket. Files in object stores stay.',
    differs: 'You typed “{{name}}”, but the namespace is “{{namespace}}”.',
  },
  namespace: {
    title: 'Namespace',
    help: 'Enter a new name. Use lower-case letters, digits and dashes.',
    fixed:
      'This form changes this environment. Its namespace can’t get another name.',
    allowed: 'Allowed names: {{names}}.',
    tooLong: 'Enter at most {{max}} characters.',
    notALabel:
      'Use only lower-case letters, digits and dashes. Start and end with a letter or digit, for example team-prices.',
    reserved: 'Kubernetes uses this name. Choose another one.',
    first: 'Choose a cluster first. Then the portal checks the name.',
    checking: 'Checking the name in “{{cluster}}”…',
    free: 'This name is free in “{{cluster}}”.',
    again:
      'This namespace already exists. If you continue, the portal applies the manifests to it again.',
    taken:
      'The environment “{{detail}}” already has this name. Choose another, or change that environment.',
    refused: 'The portal can’t create this namespace: {{detail}}',
    unknown:
      'The portal could not check this name: {{detail}} It checks the name again before it changes anything.',
  },
} as const;
