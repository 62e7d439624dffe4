# Only the Backstage backend may create the Workflow of an AgentWorkload, or write its approval rules (the annotation
# agent-workloads.io/terms). This policy can't protect status.nodes, which Argo updates in the same object. The backend
# detects forged approvals there, because it signs its own with a secret key.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-terms
spec:
  failurePolicy: Fail
  matchConstraints:
    # Matches only the Workflows of workloads, so that others in the cluster aren't affected.
    objectSelector:
      matchExpressions:
        - key: agent-workloads.io/workload-uid
          operator: Exists
    resourceRules:
      - apiGroups: [argoproj.io]
        apiVersions: ['*']
        operations: [CREATE, UPDATE]
        resources: [workflows]
  variables:
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
    - name: terms
      expression: "'agent-workloads.io/terms'"
    - name: uid
      expression: "'agent-workloads.io/workload-uid'"
    - name: termsBefore
      expression: 'oldObject == null ? optional.none() : oldObject.metadata.?annotations[?variables.terms]'
    - name: termsAfter
      expression: object.metadata.?annotations[?variables.terms]
    - name: uidBefore
      expression: 'oldObject == null ? optional.none() : oldObject.metadata.?labels[?variables.uid]'
    - name: uidAfter
      expression: object.metadata.?labels[?variables.uid]
    # "argo retry" removes the completed label to restart a finished run. A validation below forbids that, because the
    # steps would act again without a new approval.
    - name: completed
      expression: "'workflows.argoproj.io/completed'"
    - name: completedBefore
      expression: 'oldObject == null ? optional.none() : oldObject.metadata.?labels[?variables.completed]'
    - name: completedAfter
      expression: object.metadata.?labels[?variables.completed]
    - name: prefix
      expression: "'agent-workloads.io/prefix'"
    - name: prefixBefore
      expression: 'oldObject == null ? optional.none() : oldObject.metadata.?annotations[?variables.prefix]'
    - name: prefixAfter
      expression: object.metadata.?annotations[?variables.prefix]
    # The allowed values of the Workflow parameters job_id and prefix. They are checked at admission, because Argo
    # builds S3 keys from them, and stores a log under such a key even if the step itself refuses the value.
    - name: storageKeys
      expression: >-
        {'job_id': '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$',
        'prefix': '^[a-zA-Z0-9_][-a-zA-Z0-9_]*([.][-a-zA-Z0-9_]+)*(/[a-zA-Z0-9_][-a-zA-Z0-9_]*([.][-a-zA-Z0-9_]+)*)*$'}
  validations:
    # Checks job_id and prefix only in Workflows with the prefix annotation. Those from a team's own templates (in a
    # connected namespace) don't have it, and may use these parameter names for something else.
    - expression: >-
        request.operation != 'CREATE' || !variables.prefixAfter.hasValue() ||
        !has(object.spec.arguments) || !has(object.spec.arguments.parameters) ||
        object.spec.arguments.parameters.all(p, !(p.name in variables.storageKeys) ||
        (has(p.value) && string(p.value).size() <= 200 && string(p.value).matches(variables.storageKeys[p.name])))
      reason: Invalid
      message: >-
        the parameters job_id and prefix become parts of object keys: lower-case letters, digits and "-" for job_id;
        segments of letters, digits, "-", "_" and single dots for prefix
    - expression: variables.termsBefore == variables.termsAfter || variables.portal
      reason: Forbidden
      messageExpression: >-
        'only the portal writes the annotation ' + variables.terms + '; to run a workload again, ask in the portal'
    # Only the backend may add or remove the workload-uid label, because this policy matches Workflows by it. Otherwise,
    # somebody could remove the label, change the approval rules, and put the label back.
    - expression: variables.uidBefore == variables.uidAfter || variables.portal
      reason: Forbidden
      messageExpression: >-
        'only the portal ties a Workflow to a workload (label ' + variables.uid + '); to run it again, ask in the portal'
    # The exception is the backend's own retry in a connected namespace. It must suspend the run in the same write, so
    # that no step starts before an approval. The Workflows of environments have the prefix annotation.
    - expression: >-
        variables.completedBefore.orValue('') != 'true' || variables.completedAfter.orValue('') == 'true' ||
        (variables.portal && !variables.prefixBefore.hasValue() &&
        has(object.spec.suspend) && object.spec.suspend == true)
      reason: Forbidden
      message: this run has ended, and its steps must not act again without a decision; to run the workload again, ask in the portal
    - expression: variables.prefixBefore == variables.prefixAfter || variables.portal
      reason: Forbidden
      messageExpression: >-
        'only the portal writes the annotation ' + variables.prefix + ', because the keys of artifacts begin with it'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-terms
spec:
  policyName: agent-workloads-terms
  validationActions: [Deny]
