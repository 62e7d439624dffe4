# Release 15110028 filled in only the default of `size`. Later versions also fill in `backups`.
apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: store
  title: New store
spec:
  type: service
  owner: group:default/platform
  parameters:
    - title: Store
      required: [tier]
      properties:
        tier: { title: Tier, type: string, enum: [test, production] }
        size: { title: Size, type: string, default: small }
      allOf:
        - if: { properties: { tier: { const: production } } }
          then:
            properties:
              backups: { title: Keep backups, type: boolean, default: true }
  steps:
    - id: log
      name: Log
      action: debug:log
      input:
        message: Created ${{ parameters | dump }}
