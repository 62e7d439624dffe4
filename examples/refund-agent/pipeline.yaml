# An agent that proposes refunds. The policy allows the small ones, the large one needs approval, and the last step pays what is approved.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: refunds
  labels: { agent-workloads.io/pipeline: 'true' }
  annotations:
    agent-workloads.io/title: Refunds
    agent-workloads.io/description: Proposes refunds for open complaints and pays what is approved.
    agent-workloads.io/owner: group:default/market-research
    agent-workloads.io/user-parameters: complaints
spec:
  entrypoint: main
  serviceAccountName: agent-workloads-workflow
  automountServiceAccountToken: false
  executor: { serviceAccountName: agent-workloads-workflow }
  securityContext:
    {
      runAsNonRoot: true,
      runAsUser: 65532,
      fsGroup: 65532,
      seccompProfile: { type: RuntimeDefault },
    }
  arguments:
    parameters:
      - {
          name: agent_image,
          valueFrom:
            {
              configMapKeyRef:
                { name: agent-workloads-environment, key: agent_image },
            },
        }
      - name: complaints
        description: Routine ones are small and need no question, so a rule can auto-approve them.
        enum: [all, routine]
        value: all
  volumes:
    - { name: out, emptyDir: {} }
    - name: in
      projected:
        sources:
          - configMap: { name: '{{workflow.name}}-request', optional: true }
          - configMap: { name: '{{workflow.name}}-previous', optional: true }
          - configMap: { name: '{{workflow.name}}-results', optional: true }
          - configMap: { name: '{{workflow.name}}-approved', optional: true }
  templateDefaults:
    activeDeadlineSeconds: 300
    script:
      image: '{{workflow.parameters.agent_image}}'
      # If the script fails, the run's page shows why.
      terminationMessagePolicy: FallbackToLogsOnError
      command: [node]
      env:
        - { name: AGENT_DIR, value: /agent }
        # If you switch to Python, this shows its log while it runs.
        - { name: PYTHONUNBUFFERED, value: '1' }
        - { name: COMPLAINTS, value: '{{workflow.parameters.complaints}}' }
      volumeMounts:
        [
          { name: in, mountPath: /agent/in },
          { name: out, mountPath: /agent/out },
        ]
      resources:
        {
          requests: { cpu: 100m, memory: 64Mi },
          limits: { cpu: '1', memory: 256Mi },
        }
      securityContext:
        {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: [ALL] },
        }
  templates:
    - name: main
      dag:
        tasks:
          - { name: propose, template: propose }
          - { name: gate, template: gate, depends: propose }
          - { name: pay, template: pay, depends: gate }
    - name: gate
      annotations: { agent-workloads.io/title: Approval }
      suspend: {}
    - name: propose
      annotations: { agent-workloads.io/title: Propose refunds }
      # Without this, Pod Security refuses the containers that Argo adds.
      podSpecPatch: &restricted |
        initContainers: [{ name: init, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
        containers: [{ name: wait, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
      outputs:
        artifacts:
          [
            {
              name: proposal,
              path: /agent/out/proposal.json,
              archive: { none: {} },
            },
            {
              name: evidence,
              path: /agent/out/evidence,
              archive: { none: {} },
            },
          ]
      script:
        source: |
          const fs = require('fs');
          const isRoutine = process.env.COMPLAINTS === 'routine';
          const complaints = [
            { id: 'T-1', customer: 'Noor', amount: 20, reason: 'The parcel came two weeks late.' },
            { id: 'T-2', customer: 'Sam', amount: 45.5, reason: 'One of two jackets was missing.' },
            { id: 'T-3', customer: 'Kim', amount: 900, reason: 'The tent leaks.' },
            { id: 'T-4', customer: 'Lee', amount: 12, reason: 'A tent peg is bent.' },
            { id: 'T-5', customer: 'Ada', amount: 60, reason: 'The lamp is too bright.' },
          ].filter(({ amount }) => !isRoutine || amount <= 20);
          // Approvers can send a proposal back. This agent then proposes only small refunds.
          const isSentBack = fs.existsSync(`${process.env.AGENT_DIR}/in/previous.json`);
          const proposed = complaints.filter(({ amount }) => !isSentBack || amount <= 500);
          // With a schema, approvers can edit the parameters.
          const amounts = { type: 'number', minimum: 1, maximum: 1000 };
          const schema = { type: 'object', properties: { amount: amounts }, required: ['amount'] };
          const questions = isRoutine ? [] : [{ id: 'voucher', text: 'Add a voucher to each refund?', type: 'boolean', default: false }];
          const actions = proposed.map(({ id, customer, amount, reason }) => ({
            id,
            kind: 'refund',
            title: `Refund ${amount} EUR to ${customer}`,
            description: reason,
            parameters: { customer, amount, currency: 'EUR' },
            schema,
            // The policy requires a confidence of 99% for what can't be undone, and 95% for the rest.
            destructive: amount > 500,
          }));
          const out = `${process.env.AGENT_DIR}/out`;
          // The gate page shows these files.
          fs.mkdirSync(`${out}/evidence`);
          const rows = complaints.map(({ id, customer, amount, reason }) => `${id},${customer},${amount},${reason}`);
          fs.writeFileSync(`${out}/evidence/complaints.csv`, ['ticket,customer,EUR,reason', ...rows].join('\n'));
          fs.writeFileSync(
            `${out}/proposal.json`,
            JSON.stringify({ summary: `${complaints.length} open complaints`, confidence: isRoutine ? 0.9 : 0.96, actions, questions }),
          );
    - name: pay
      annotations: { agent-workloads.io/title: Pay refunds }
      # A second try would repeat what the first one did, so this overrides any default retryStrategy in Argo's config.
      retryStrategy: { limit: '0' }
      podSpecPatch: *restricted
      outputs:
        artifacts:
          [
            {
              name: result,
              path: /agent/out/result.json,
              archive: { none: {} },
            },
          ]
      script:
        source: |
          const fs = require('fs');
          const { actions, answers } = JSON.parse(fs.readFileSync(`${process.env.AGENT_DIR}/in/approved.json`));
          // Rules approve by kind, so no other kind may pay.
          const done = actions.map(({ id, kind, parameters }) => {
            if (kind !== 'refund') return { id, ok: false, message: `Unknown kind ${kind}` };
            // The id makes repeats safe.
            const more = answers?.voucher ? ' and a voucher' : '';
            console.log(`Paid ${parameters.amount} EUR${more} to ${parameters.customer} for ${id}`);
            return { id, ok: true };
          });
          fs.writeFileSync(`${process.env.AGENT_DIR}/out/result.json`, JSON.stringify({ done }));
