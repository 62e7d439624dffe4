# Only for the recorder's first start. The second one retires this key, and keeps finished workloads.
agentWorkloads:
  integrity:
    key: only-for-tests-the-key-before-the-rotation
    retiredKeys: []
  cleanup:
    after: { seconds: 5 }
