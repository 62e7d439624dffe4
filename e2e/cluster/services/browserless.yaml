# Browserless, an outside service under the SSPL: fetched from npm for the tests (fetch.sh), mounted from the node, part of
# nothing that the project ships.
apiVersion: v1
kind: Service
metadata: { name: browserless, namespace: agent-workloads-services }
spec:
  selector: { app.kubernetes.io/name: browserless }
  ports: [{ name: main, port: 3000, targetPort: 3000 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: browserless, namespace: agent-workloads-services }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app.kubernetes.io/name: browserless } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: browserless }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: browserless
          image: agent-workloads/node:26
          workingDir: /browserless
          args: [node_modules/@browserless.io/browserless/build/index.js]
          env:
            - { name: HOME, value: /tmp }
            - { name: HOST, value: 0.0.0.0 }
            - { name: PORT, value: '3000' }
            - { name: CONCURRENT, value: '4' }
            - { name: QUEUED, value: '4' }
            - { name: TIMEOUT, value: '60000' }
            - { name: ROUTES, value: /browserless/routes }
            - { name: PLAYWRIGHT_BROWSERS_PATH, value: /browserless/browsers }
            - {
                name: LD_LIBRARY_PATH,
                value: '@CLUSTER_DIR@/chromium/al2023/lib',
              }
            - { name: FONTCONFIG_PATH, value: '@CLUSTER_DIR@/chromium/fonts' }
            - name: TOKEN
              valueFrom: { secretKeyRef: { name: browserless, key: token } }
          resources:
            {
              requests: { cpu: 50m, memory: 384Mi },
              limits: { cpu: '2', memory: 2Gi },
            }
          ports: [{ containerPort: 3000 }]
          # a service that hangs must stay reachable, or callers are refused instead of waiting: hence the patience
          readinessProbe:
            {
              tcpSocket: { port: 3000 },
              periodSeconds: 2,
              failureThreshold: 300,
            }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: program, mountPath: /browserless, readOnly: true }
            - {
                name: chromium,
                mountPath: '@CLUSTER_DIR@/chromium',
                readOnly: true,
              }
            - { name: tmp, mountPath: /tmp }
            - { name: shm, mountPath: /dev/shm }
      volumes:
        - {
            name: program,
            hostPath: { path: '@CLUSTER_DIR@/browserless', type: Directory },
          }
        - {
            name: chromium,
            hostPath: { path: '@CLUSTER_DIR@/chromium', type: Directory },
          }
        - { name: tmp, emptyDir: { sizeLimit: 1Gi } }
        - { name: shm, emptyDir: { medium: Memory, sizeLimit: 512Mi } }
