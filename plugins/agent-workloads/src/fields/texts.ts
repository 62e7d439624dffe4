/* Texts of the fields for software templates. */
export const fieldMessages = {
  gaps: 'This list may be incomplete',
  notInCatalog: '{{ref}} wasn’t found in the catalog.',
  cluster: {
    title: 'Cluster',
    failed: 'Couldn’t load clusters',
    empty: 'No clusters configured',
    emptyText:
      'An administrator can add one under agentWorkloads.clusters in app-config.yaml.',
    healthy: 'connected',
    unhealthy: 'not connected',
    unhealthyHelp: 'This cluster is unreachable: {{message}}',
    unhealthyDefault: 'it isn’t responding.',
  },
  environment: {
    title: 'Environment',
    help: 'The namespace in which the pipeline runs.',
    first: 'Choose a cluster first.',
    failed: 'Couldn’t load environments',
    empty: 'No environments available in “{{cluster}}”',
    emptyText: 'Create one with the “Agent environment (step 1)” template.',
    emptyTextAsk: 'Ask your platform team for one.',
    forbidden: 'You don’t have permission to do this in any environment',
    forbiddenText: 'Ask an environment’s owner or your platform team.',
    gone: 'The environment “{{namespace}}” was removed, or you can’t view it. Choose another one.',
    where: '{{namespace}} · {{owner}}',
    unowned: 'no owner',
  },
  pipeline: {
    title: 'Pipeline',
    first: 'Choose an environment first.',
    failed: 'Couldn’t load pipelines',
    empty: 'There are no pipelines in “{{namespace}}”',
    emptyText: 'Create one with the “Agent pipeline (step 2)” template.',
    unknown: 'There is no pipeline “{{name}}” in this environment.',
    broken: 'You can’t launch “{{name}}”: {{problems}}',
    name: 'Name',
    exists: 'This pipeline exists.',
    partly: 'This form can’t show all of it.',
    change: 'Load its current values',
    unchecked: 'Couldn’t check this name: {{message}}',
  },
  secret: {
    title: 'Secret for reading',
    none: 'None',
    notAllowed: 'not allowed in this environment',
    empty:
      'This environment has none. Whoever can change it can add one under “Secrets”. Its token must not be able to act.',
  },
  parameters: {
    title: 'Parameters',
    first: 'Choose a pipeline first. Its parameters appear here.',
    none: 'This pipeline has no parameters to set.',
    problem: '{{name}}: {{problem}}',
  },
  names: { twice: 'The name “{{name}}” is used twice. Rename one.' },
  urls: { none: 'This pipeline doesn’t take URLs.' },
  changes: {
    title: 'What changes',
    failed: 'Couldn’t load the current configuration',
    refused: 'This already exists, and you can’t change it.',
    unreadable:
      'Backstage can’t read or apply this for you, but you can open a pull request. {{reason}}',
    networkUnchecked: 'Couldn’t check the network rules. {{reason}}',
    new: 'This is new. Nothing is replaced.',
    earlier:
      'An earlier environment had this name. If the bucket name is also the same, the new environment inherits its files.',
    none: 'Nothing changes.',
    renews:
      'This updates what an older version of the template created, and applies the platform’s current values.',
    some: 'Changes to {{name}}:',
    nothing: 'empty',
    gone: 'This no longer exists.',
    noTemplate:
      'Backstage can’t find its template {{template}} in the catalog. Register that template again, or another copy under its name.',
    noForms: 'Software templates aren’t available in this Backstage app.',
    yes: 'yes',
    no: 'no',
    missing:
      'These resources were deleted and will be recreated from this form, so check its limits: {{parts}}',
    notInForm:
      'The form can’t show these parts and would overwrite them: {{parts}}',
    managed:
      'This is managed by {{managers}}, so Backstage won’t overwrite its settings. Choose “Open a pull request”, or copy the new manifest from the result.',
    managedEnvironment:
      'This environment is managed by {{managedBy}}, so change it in its manifests. This form can show them or open a pull request. A change that is applied directly can be refused or reverted.',
    parameter: {
      added: 'New parameter {{name}} ({{details}})',
      removed: 'Parameter {{name}} is removed',
      defaultOf: 'Default of {{name}}',
      text: 'text',
      number: 'number',
      choice: 'choice',
      yesNo: 'yes or no',
      default: 'default {{value}}',
      or: 'or {{choice}}',
      required: 'required',
      optional: 'can be left empty',
    },
    secretInUse:
      'The pipeline {{template}} still uses {{secret}} before its gate, so you can’t remove it. Change that pipeline first. To end its access now, revoke the token.',
    modelInUse:
      'These pipelines use the model, and can’t run without one: {{names}}.',
    secretGated:
      'The pipeline {{template}} keeps {{secret}} behind its gate, so you can’t add it. Create another Secret, with a token that can only read.',
    effects: {
      failed:
        'Couldn’t check which runs and schedules this affects. {{reason}}',
      runs: 'These unfinished runs keep the old version, including its commands: {{names}}. Stop any that must not use it.',
      moreRuns: 'Some runs that keep the old version aren’t listed.',
      broken:
        'The schedule {{title}} can’t launch the new version until you edit it: {{problem}}.',
      newDefaults:
        'The schedule {{title}} gets the new default for {{names}}, unless you set a value in it.',
      keptParameters:
        'The schedule {{title}} keeps its own value for {{names}}.',
      keptApproval: 'The schedule {{title}} keeps its own approval settings.',
      moreSchedules:
        'Some schedules that this affects or doesn’t reach aren’t listed.',
    },
    notYours: 'You can’t change this.',
    lockedField: 'Revert this setting.',
    cappedField: 'Enter at most {{max}}.',
    forbidden: 'You can’t make some of these changes. Revert them to continue.',
    secretsTitle: 'Required Secrets',
    minio: 'MinIO no longer gets security fixes. Choose other S3 storage.',
    resized:
      'The volume of {{names}} can’t be resized here. Keep the old size, and expand its PersistentVolumeClaim with kubectl.',
    tooLarge: 'The volumes of the installed services exceed the storage limit.',
    unused:
      'These services are no longer used, but keep running with their data: {{names}}.',
    service: 'The service {{service}} with all its data',
    kept: 'running',
    deleted: 'permanently deleted',
    secrets:
      'Create these Secrets yourself, now or as soon as the namespace exists:',
    waiting: 'These runs are waiting for approval: {{names}}.',
    schedules:
      'These schedules use it: {{names}}. If the change breaks one, the task’s result and the schedule’s page will say so.',
    confirm:
      'I understand that files and checkpoints aren’t migrated, and that waiting runs may lose theirs.',
    outdated:
      'The current configuration differs from the one this form started with, so the list includes changes that you would revert.',
    confirmUndo: 'I have reviewed every change in the list.',
    taken: 'This name is taken. Choose another title or name.',
    notNew: 'This name may be taken. Check it, and try again.',
    unread:
      'Wait for the list of changes to load, and then continue again. If it fails to load, retry it.',
    unconfirmed: 'Confirm that you understand the changes, or revert them.',
  },
  withoutApplying: 'You can still get the manifests, or open a pull request.',
  repository: 'Enter the owner and the name of the repository.',
  download: {
    title: 'Download the manifests',
    action: 'Download {{name}}',
    back: 'Back to the task',
    failed: 'Couldn’t load the task',
    none: 'This task has no manifests to download.',
  },
  removal: {
    title: 'Type the namespace to confirm',
    warning:
      'Deletes the namespace {{namespace}} and everything in it, including databases and volumes. This can’t be undone.',
    managed:
      'This environment is managed by {{managedBy}}, which can create it again, without its data. Delete its manifests there too.',
    failed: 'Couldn’t load what will be removed',
    waiting: 'Stops these runs, which are waiting for approval: {{names}}.',
    running_one: 'Stops {{count}} active run.',
    running_other: 'Stops {{count}} active runs.',
    schedules: 'Deletes these schedules: {{names}}.',
    pipelines: 'Deletes these pipelines: {{names}}.',
    differs: 'You typed “{{name}}”, but the namespace is “{{namespace}}”.',
  },
  namespace: {
    title: 'Namespace',
    help: 'A new name, with lowercase letters, digits and dashes.',
    fixed: 'The namespace of an existing environment can’t be renamed.',
    allowed: 'Allowed names: {{names}}.',
    tooLong: 'Enter at most {{max}} characters.',
    notALabel:
      'Use only lowercase letters, digits and dashes. Start and end with a letter or digit, for example team-prices.',
    reserved: 'This name is reserved by Kubernetes. Choose another one.',
    first: 'Choose a cluster first, so the name can be checked.',
    checking: 'Checking the name in “{{cluster}}”…',
    free: 'This name is available in “{{cluster}}”.',
    unused: 'No environment in “{{cluster}}” has this name.',
    again:
      'This namespace already exists. If you continue, the manifests are applied to it again.',
    taken:
      'The environment “{{detail}}” already has this name. Choose another, or change that environment.',
    unfinished:
      'An earlier attempt left this namespace unfinished. Create it again to finish it.',
    noPattern:
      'Backstage can’t connect new namespaces in “{{cluster}}” yet. Ask an administrator to add a pattern, such as jobs-*, to agentWorkloads.connectedNamespaces.',
    baseOnlyInGit:
      'Only a pull request gives the namespace your company’s base, such as its quota and artifact repository. Other deliveries lack it.',
    argo: 'For ordinary Argo workflows, create an Argo namespace',
    refused: 'Can’t create this namespace: {{detail}}',
    unknown:
      'Couldn’t check this name: {{detail}} It’s checked again before anything is applied.',
  },
} as const;
