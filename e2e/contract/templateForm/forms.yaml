# Forms with the values to enter. Create decides what is right.
if-then-else:
  values:
    [{}, { tier: production }, { tier: test }, { tier: production, days: 0 }]
  pages:
    - properties:
        tier: { type: string, enum: [test, production], default: test }
      allOf:
        - if: { properties: { tier: { const: production } } }
          then:
            properties:
              backups: { type: boolean, default: true, ui:widget: radio }
              days: { type: integer, default: 30, minimum: 1 }
          else:
            properties:
              expires: { type: string, default: 7d }
        - properties:
            backups: { type: boolean, ui:widget: select }

chain-of-dependencies:
  values:
    [
      {},
      { tier: test },
      { backups: false },
      { target: tape },
      { target: tape, label: a },
    ]
  pages:
    - properties:
        tier: { type: string, enum: [test, production], default: production }
      dependencies:
        tier:
          oneOf:
            - properties: { tier: { const: test } }
            - properties:
                tier: { const: production }
                backups: { type: boolean, default: true }
              if:
                {
                  required: [backups],
                  properties: { backups: { const: true } },
                }
              then:
                properties:
                  target: { type: string, enum: [s3, tape], default: s3 }
                dependencies:
                  target:
                    oneOf:
                      - properties:
                          {
                            target: { const: s3 },
                            bucket: { type: string, default: backups },
                          }
                      - properties:
                          { target: { const: tape }, label: { type: string } }
                        required: [label]

across-pages:
  values: [{}, { tier: test }]
  pages:
    - properties:
        tier: { type: string, enum: [test, production], default: production }
    - dependencies:
        tier:
          oneOf:
            - properties: { tier: { const: test } }
            - properties:
                {
                  tier: { const: production },
                  replicas: { type: integer, default: 3 },
                }
    - if: { required: [replicas] }
      then:
        {
          properties:
            {
              zones: { type: array, items: { type: string }, default: [a, b] },
            },
        }

references-and-lists:
  values:
    [
      {},
      { disks: [{ name: a }, { name: b, kind: ssd }] },
      { disks: [{}] },
      { zones: [c] },
      { main: { name: a } },
    ]
  pages:
    - definitions:
        disk:
          type: object
          required: [name]
          properties:
            name: { type: string }
            kind: { type: string, enum: [hdd, ssd], default: hdd }
          dependencies:
            kind:
              oneOf:
                - properties: { kind: { const: hdd } }
                - properties:
                    {
                      kind: { const: ssd },
                      iops: { type: integer, default: 3000 },
                    }
      properties:
        disks: { type: array, items: { $ref: '#/definitions/disk' } }
        main: { $ref: '#/definitions/disk', default: { name: root } }
        zones: { type: array, items: { type: string }, default: [a, b] }

lists-with-a-minimum:
  values: [{}, { zones: [b, c] }, { ports: [{}, { number: 443 }] }]
  pages:
    - required: [zones]
      properties:
        zones: { type: array, minItems: 1, items: { type: string, default: a } }
        ports:
          type: array
          minItems: 2
          items:
            type: object
            properties: { number: { type: integer, default: 80 } }

alternatives-and-constants:
  values:
    [
      {},
      { source: { image: nginx } },
      { labels: { team: a } },
      { mail: nobody },
    ]
  pages:
    - properties:
        note: { type: 'null', description: Only a text }
        version: { type: string, const: v1 }
        owner: { anyOf: [{ type: string }, { type: 'null' }] }
        mail: { type: string, format: email }
        labels: { type: object, additionalProperties: { type: string } }
        source:
          type: object
          oneOf:
            - required: [branch]
              properties: { branch: { type: string, default: main } }
            - required: [image]
              properties:
                {
                  image: { type: string },
                  tag: { type: string, default: latest },
                }

feature-flags:
  values: [{}]
  pages:
    - properties:
        size: { type: string, default: small }
        beta: { type: boolean, default: true, backstage:featureFlag: beta }
        alpha:
          { type: boolean, default: true, ui:backstage: { featureFlag: alpha } }
    - backstage:featureFlag: beta
      properties:
        engine: { type: string, default: new }
