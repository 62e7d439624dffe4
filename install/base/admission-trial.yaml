# A trial run is a Workflow that tests whether a namespace's NetworkPolicies are enforced. So that the namespace's
# editors can't fake its result, this policy reserves its WorkflowTemplate, Workflows and pods for the Backstage
# backend, for whoever manages the Namespace itself, and for controllers with cluster-wide permissions, such as Argo's.
# It applies only in namespaces with the label agent-workloads.io/require-trial.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-trial
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels:
        agent-workloads.io/require-trial: 'true'
    resourceRules:
      - apiGroups: [argoproj.io]
        apiVersions: ['*']
        operations: [CREATE, UPDATE]
        resources: [workflows, workflowtemplates]
      - apiGroups: ['']
        apiVersions: [v1]
        operations: [CREATE, UPDATE, CONNECT]
        resources: [pods, pods/attach, pods/ephemeralcontainers, pods/exec]
  matchConditions:
    - name: trial
      # On CREATE, reads the name from the object, because request.name is empty if the client uses generateName.
      expression: >-
        (request.operation == 'CREATE' ? object.metadata.name : request.name).startsWith('agent-workloads-trial')
  variables:
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
  validations:
    - expression: >-
        variables.portal ||
        authorizer.group('').resource('pods').check('patch').allowed() ||
        authorizer.group('').resource('namespaces').name(request.namespace).check('patch').allowed()
      reason: Forbidden
      message: names that start with agent-workloads-trial are reserved for the trial run; select "Test this environment" in Backstage
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-trial
spec:
  policyName: agent-workloads-trial
  validationActions: [Deny]
