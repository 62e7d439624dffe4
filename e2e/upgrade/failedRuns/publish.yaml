# Its last step fails while the registry of ExternalServer.ts is down.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: publish
spec:
  entrypoint: main
  arguments:
    parameters:
      - { name: version, value: 1.0.0 }
  templates:
    - name: main
      steps:
        - - name: build
            template: build
        - - name: approve
            template: approve
            arguments:
              parameters:
                - name: package
                  value: '{{steps.build.outputs.parameters.package}}'
        - - name: sign
            template: sign
        - - name: upload
            template: upload
            arguments:
              artifacts:
                - name: package
                  from: '{{steps.build.outputs.artifacts.package}}'

    - name: build
      script:
        image: busybox:1.37
        command: [sh, -e]
        env:
          - { name: VERSION, value: '{{workflow.parameters.version}}' }
          - { name: OUT, value: /out }
        volumeMounts:
          - { name: out, mountPath: /out }
        source: echo "orders $VERSION" | tee "$OUT/package.txt"
      volumes:
        - { name: out, emptyDir: {} }
      outputs:
        parameters:
          - name: package
            valueFrom: { path: /out/package.txt }
        artifacts:
          - { name: package, path: /out/package.txt }

    - name: approve
      inputs:
        parameters:
          - name: package
      suspend: {}

    - name: sign
      container:
        image: busybox:1.37
        command: [echo, Signed]

    - name: upload
      inputs:
        artifacts:
          - { name: package, path: /tmp/package.txt }
      script:
        image: node:24-alpine
        command: [node]
        env:
          - { name: PACKAGE, value: /tmp/package.txt }
        source: |
          const name = require('fs').readFileSync(process.env.PACKAGE, 'utf8').trim();
          fetch('http://127.0.0.1:25299/registry').then(({ ok, status }) => {
            console.log(ok ? `Uploaded ${name}` : `The registry answered ${status} for ${name}`);
            process.exitCode = ok ? 0 : 1;
          });
