# Only for the recorder's first start. The second one retires this key, keeps finished workloads, and has the platform
# values of `npm start`.
agentWorkloads:
  integrity:
    key: only-for-tests-the-key-before-the-rotation
    retiredKeys: []
  cleanup:
    after: { seconds: 5 }
  provisioning:
    sharedServices:
      - cluster: embedded
        offerInstall: false
        values:
          # These three differ from app-config.yaml.
          changeImage: registry.example.com/change-steps:older
          tolerations: [{ key: older-pool, operator: Exists }]
          allowedHosts: 127.0.0.1:25299
          # The embedded cluster can't prepare an environment with another image.
          agentImage: agent-workloads/agent-steps:dev
          s3Endpoint: ${AGENT_WORKLOADS_S3_ENDPOINT}
          testIsolation: false
          apiServerCidrs: [127.0.0.1/32]
          secrets: { s3: 'config:embedded-s3' }
