# What the journeys need besides the config of `npm start`.
agentWorkloads:
  approvals:
    webhooks:
      - origin: http://127.0.0.1:23999
        secret: whsec_b25seS1mb3ItdGVzdHMtb25seS1mb3ItdGVzdHM=
    withoutPeople:
      actions: [catalog:get-catalog-entity]
