# A small pipeline for pages in every state: steps beside each other, actions, a gate, and on demand a failure.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: price-watch
  labels:
    agent-workloads.io/pipeline: 'true'
  annotations:
    agent-workloads.io/budget: '{"runUsd":2,"monthUsd":100}'
    agent-workloads.io/title: Price watch
    agent-workloads.io/description: Reads the price lists of some shops and proposes new prices for ours.
    agent-workloads.io/owner: group:default/market-research
    agent-workloads.io/user-parameters: shops,confidence,removals,outage,secret
    agent-workloads.io/approval-floor: >-
      {"mode":"PolicyThenManual","threshold":"0.95","approvers":["group:default/approvers"],"allowSelfApproval":false}
spec:
  entrypoint: main
  serviceAccountName: agent-workloads-workflow
  automountServiceAccountToken: false
  executor:
    serviceAccountName: agent-workloads-workflow
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
    seccompProfile: { type: RuntimeDefault }
  volumes:
    - { name: out, emptyDir: {} }
    - name: in
      configMap: { name: '{{workflow.name}}-approved', optional: true }
  arguments:
    parameters:
      - name: job_id
      - name: objective
      - name: shops
        description: How many shops to read.
        value: '1'
      - name: confidence
        description: How sure the agent is of its proposal (0 to 1).
        value: '0.99'
      - name: removals
        description: Whether to propose removing products.
        value: 'true'
        enum: ['false', 'true']
      - name: outage
        description: Whether the shops are down.
        value: 'false'
        enum: ['false', 'true']
      - name: secret
        description: The Secret with the key of the shops.
        value: agent-workloads-s3
      # where the environment's artifact repository puts the logs
      - { name: prefix, value: runs }
  templates:
    - name: main
      dag:
        tasks:
          - name: read-prices
            template: read-prices
            withSequence: { count: '{{workflow.parameters.shops}}' }
          - name: propose
            template: propose
            # also when there is no shop to read
            depends: read-prices
          - name: gate
            template: gate
            depends: propose.Succeeded
          - name: publish
            template: publish
            depends: gate.Succeeded
    - name: read-prices
      # Without this, Pod Security refuses the containers that Argo adds.
      podSpecPatch: &restricted |
        initContainers: [{ name: init, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
        containers: [{ name: wait, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
      container: &shell
        image: agent-workloads/agent-steps:dev
        command: [sh, -c]
        args:
          - 'if {{workflow.parameters.outage}}; then echo "The shop does not answer." >&2; exit 1; fi'
        env:
          - name: SHOP_KEY
            valueFrom:
              {
                secretKeyRef:
                  { name: '{{workflow.parameters.secret}}', key: accesskey },
              }
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: { drop: [ALL] }
          seccompProfile: { type: RuntimeDefault }
    - name: propose
      podSpecPatch: *restricted
      outputs:
        artifacts:
          - name: proposal
            path: /agent/out/proposal.json
            archive: { none: {} }
          - name: evidence
            path: /agent/out/evidence
            archive: { none: {} }
      container:
        <<: *shell
        args:
          - |
            mkdir "$AGENT_DIR/out/evidence"
            cd "$AGENT_DIR/out/evidence"
            printf 'product,price,new price\nRidge tent,219.90,199.90\nSummit boots,149.90,144.90\n' > prices.csv
            printf '%s\n' '--- a/tents' '+++ b/tents' '-Ridge tent 219.90' '+Ridge tent 199.90' > tents.diff
            removal=
            if {{workflow.parameters.removals}}; then
              removal=', {"id": "remove-listings", "title": "Remove 3 products that nobody sells", "confidence": 0.81, "destructive": true, "group": "Clean up"}'
            fi
            printf '{"confidence": %s, "actions": [{"id": "publish-prices", "title": "Publish 12 new prices in our shop", "confidence": 0.97, "destructive": false}%s]}' \
              {{workflow.parameters.confidence}} "$removal" > "$AGENT_DIR/out/proposal.json"
        env:
          - { name: AGENT_DIR, value: /agent }
        volumeMounts:
          - { name: out, mountPath: /agent/out }
    - { name: gate, suspend: {} }
    - name: publish
      podSpecPatch: *restricted
      container:
        <<: *shell
        args: ['true']
        env: []
        volumeMounts:
          - { name: in, mountPath: /agent/in }
