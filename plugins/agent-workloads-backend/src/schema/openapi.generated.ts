// Generated from openapi.yaml by `npm run generate`. Do not edit.
/* eslint-disable */
export const spec = {
  "openapi": "3.0.3",
  "info": {
    "title": "agent-workloads",
    "version": "1",
    "description": "Launch agent workloads, watch their runs, decide at their gates, read their artifacts.",
    "license": {
      "name": "Apache-2.0",
      "url": "http://www.apache.org/licenses/LICENSE-2.0.html"
    }
  },
  "servers": [
    {
      "url": "/"
    }
  ],
  "paths": {
    "/clusters": {
      "get": {
        "operationId": "listClusters",
        "description": "The clusters that the portal knows, with the health of its view of each; and that of the policy engine.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/Cluster"
                      }
                    },
                    "policy": {
                      "$ref": "#/components/schemas/PolicyEngine"
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/setup": {
      "get": {
        "operationId": "getSetup",
        "description": "What works and what does not, with the repair. Callers who do not see all namespaces of a cluster learn only whether it works.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/SetupReport"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/health": {
      "get": {
        "operationId": "getHealth",
        "description": "For probes, without credentials. 503 if a cluster or the policy engine does not answer.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "healthy"
                  ],
                  "properties": {
                    "healthy": {
                      "type": "boolean"
                    }
                  }
                }
              }
            }
          },
          "503": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "healthy"
                  ],
                  "properties": {
                    "healthy": {
                      "type": "boolean"
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines": {
      "get": {
        "operationId": "listPipelines",
        "description": "WorkflowTemplates in the namespaces that the caller may see, with the parameters people may set.",
        "parameters": [
          {
            "name": "cluster",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          },
          {
            "name": "namespace",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items",
                    "incomplete"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/Pipeline"
                      }
                    },
                    "incomplete": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/Gap"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/activity": {
      "get": {
        "operationId": "listPipelineActivity",
        "description": "The unfinished runs and last results of some pipelines, including archived runs. Counts only runs that the caller may read.",
        "parameters": [
          {
            "name": "pipelines",
            "in": "query",
            "required": true,
            "allowReserved": true,
            "description": "Up to 30 pipelines as `cluster/namespace/name`, separated by commas.",
            "schema": {
              "type": "string",
              "maxLength": 12000,
              "pattern": "^[^/,]+/[^/,]+/[^/,]+(,[^/,]+/[^/,]+/[^/,]+){0,29}$"
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/PipelineActivityList"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/policy": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "get": {
        "operationId": "getPolicy",
        "description": "The pipeline's own policy. The platform's policy always counts too.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/PipelinePolicy"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "put": {
        "operationId": "putPolicy",
        "description": "Saves a valid policy. It also applies to the gates that are waiting.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "allOf": [
                  {
                    "$ref": "#/components/schemas/PolicyDraft"
                  },
                  {
                    "type": "object",
                    "required": [
                      "version"
                    ],
                    "properties": {
                      "version": {
                        "type": "string",
                        "maxLength": 128,
                        "description": "The version that the caller changed."
                      },
                      "replaces": {
                        "type": "string",
                        "maxLength": 253,
                        "description": "A pipeline that is gone, and whose policy this is from now on."
                      }
                    }
                  }
                ]
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/PipelinePolicy"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/policy/confirmations": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "post": {
        "operationId": "confirmPolicy",
        "description": "Accepts the findings in `upgradeReview`, so that the policy can auto-approve again. A policy that doesn't compile must be corrected instead.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "additionalProperties": false,
                "required": [
                  "version"
                ],
                "properties": {
                  "version": {
                    "type": "string",
                    "maxLength": 128,
                    "description": "The version that the caller checked."
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/PipelinePolicy"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "delete": {
        "operationId": "deletePipeline",
        "description": "Removes a pipeline with its schedules and auto-approval rules. Its history, denials, limits and emergency stops stay. Returns 409 if a dry run reports problems. Safe to repeat.",
        "parameters": [
          {
            "name": "dryRun",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "boolean",
              "default": false
            }
          },
          {
            "name": "uid",
            "in": "query",
            "allowReserved": true,
            "description": "The uid from a dry run. Protects a later pipeline of the same name.",
            "schema": {
              "type": "string",
              "maxLength": 64
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/PipelineRemoval"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/form": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "get": {
        "operationId": "getPipelineForm",
        "description": "The answers with which the template \"New pipeline\" would make this pipeline. Needs the permission to apply pipelines there.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/TemplateForm"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/rules": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "get": {
        "operationId": "getRules",
        "description": "The rules that count at the gates of a pipeline, in words.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/PipelineRules"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "post": {
        "operationId": "takeOffer",
        "description": "Adds a suggested or previewed rule to the policy. If the caller may not govern the pipeline, it asks those who may.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "additionalProperties": false,
                "required": [
                  "workflowUid",
                  "nodeId",
                  "id"
                ],
                "properties": {
                  "workflowUid": {
                    "type": "string",
                    "maxLength": 64
                  },
                  "nodeId": {
                    "type": "string",
                    "maxLength": 253
                  },
                  "id": {
                    "type": "string",
                    "maxLength": 80,
                    "description": "Of the rule that the caller saw. It's a conflict if newer decisions have changed the rule."
                  },
                  "actionId": {
                    "type": "string",
                    "maxLength": 1024,
                    "description": "As in the preview. Without it, the rule is the one that the gate suggests."
                  },
                  "choices": {
                    "$ref": "#/components/schemas/RuleChoices"
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "properties": {
                    "request": {
                      "allOf": [
                        {
                          "$ref": "#/components/schemas/AskedApproval"
                        }
                      ],
                      "description": "Absent if the rule is in the policy now."
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/rules/changes": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "post": {
        "operationId": "changeRule",
        "description": "Renews a team rule for 90 days from now, removes it with its tests, resumes it after a pause, or keeps it after a review.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "additionalProperties": false,
                "required": [
                  "rule",
                  "change"
                ],
                "properties": {
                  "rule": {
                    "type": "string",
                    "maxLength": 48
                  },
                  "change": {
                    "type": "string",
                    "enum": [
                      "renew",
                      "remove",
                      "resume",
                      "keep"
                    ]
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/PipelineRules"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/rules/offer": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "get": {
        "operationId": "getOffer",
        "description": "Suggests a rule for actions like those of this gate. Only for those who approved there.",
        "parameters": [
          {
            "name": "workflowUid",
            "in": "query",
            "required": true,
            "schema": {
              "type": "string",
              "maxLength": 64
            }
          },
          {
            "name": "nodeId",
            "in": "query",
            "required": true,
            "schema": {
              "type": "string",
              "maxLength": 253
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "isKnown"
                  ],
                  "properties": {
                    "isKnown": {
                      "type": "boolean",
                      "description": "False until the portal has recorded the end of the gate."
                    },
                    "offer": {
                      "$ref": "#/components/schemas/RuleOffer"
                    },
                    "actionIds": {
                      "type": "array",
                      "description": "The approved actions that a rule of the caller could have auto-approved.",
                      "items": {
                        "type": "string"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/rules/previews": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "post": {
        "operationId": "previewRule",
        "description": "Drafts a rule for actions like one that people decided, and replays the last 90 days with it. Changes nothing. For those who decided the gate, or may govern the pipeline.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "additionalProperties": false,
                "required": [
                  "workflowUid",
                  "nodeId",
                  "actionId"
                ],
                "properties": {
                  "workflowUid": {
                    "type": "string",
                    "maxLength": 64
                  },
                  "nodeId": {
                    "type": "string",
                    "maxLength": 253
                  },
                  "actionId": {
                    "type": "string",
                    "maxLength": 1024
                  },
                  "choices": {
                    "$ref": "#/components/schemas/RuleChoices"
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/RuleOffer"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/rules/suggestions": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "get": {
        "operationId": "listRuleSuggestions",
        "description": "For the kinds of action that people decided most often, whether a rule is suggested, and otherwise why not.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/RuleSuggestions"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pipelines/{cluster}/{namespace}/{name}/policy/trials": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 240
          }
        }
      ],
      "post": {
        "operationId": "tryPolicy",
        "description": "Runs the tests of a policy, and judges past gates and a proposal with it. Changes nothing.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "allOf": [
                  {
                    "$ref": "#/components/schemas/PolicyDraft"
                  },
                  {
                    "type": "object",
                    "properties": {
                      "proposal": {
                        "type": "string",
                        "maxLength": 262144,
                        "description": "The text of a `proposal.json`."
                      },
                      "gates": {
                        "type": "integer",
                        "minimum": 0,
                        "maximum": 10000,
                        "description": "How many of the last gates to judge. Default: 200."
                      }
                    }
                  }
                ]
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/PolicyTrial"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/gates/decided": {
      "get": {
        "operationId": "listDecidedGates",
        "description": "The last gates that ended, the newest first.",
        "parameters": [
          {
            "name": "cursor",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 512
            }
          },
          {
            "name": "cluster",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          },
          {
            "name": "namespace",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          },
          {
            "name": "pipeline",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 253
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/DecidedGate"
                      }
                    },
                    "nextCursor": {
                      "type": "string",
                      "description": "Absent on the last page."
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/gates/report": {
      "get": {
        "operationId": "getGateReport",
        "description": "How gates ended, in the environments that the caller may see.",
        "parameters": [
          {
            "name": "days",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "integer",
              "minimum": 1,
              "maximum": 365,
              "default": 30
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/GateReport"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/insights": {
      "get": {
        "operationId": "getInsights",
        "description": "Runs, cost and gate outcomes of seven days, from the workloads that the caller may read.",
        "parameters": [
          {
            "name": "weeksAgo",
            "in": "query",
            "allowReserved": true,
            "description": "0 is the seven days that end today.",
            "schema": {
              "type": "integer",
              "minimum": 0,
              "maximum": 999,
              "default": 0
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Insights"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/clusters/{cluster}/manifests/plan": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "planManifests",
        "description": "What applying the manifests would do, by the API server's own dry run; nothing is changed. Needs the permission to apply in each namespace that they touch.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/ManifestRequest"
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/ManifestResult"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/clusters/{cluster}/manifests/apply": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "applyManifests",
        "description": "Applies manifests server-side, in the order of their kinds, after a dry run of all of them. Stops at the first that fails; what was applied stays and is told. May be repeated.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/ManifestRequest"
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/ManifestResult"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/clusters/{cluster}/manifests/status": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "readManifestStatus",
        "description": "Whether objects are ready, as their kinds understand it.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "required": [
                  "objects"
                ],
                "properties": {
                  "objects": {
                    "type": "array",
                    "maxItems": 200,
                    "items": {
                      "$ref": "#/components/schemas/ObjectKey"
                    }
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/ObjectReadiness"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/clusters/{cluster}/pipelines/lint": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "lintPipeline",
        "description": "Reads a WorkflowTemplate as the portal and Argo would, without applying it.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "required": [
                  "manifest"
                ],
                "properties": {
                  "manifest": {
                    "type": "object",
                    "additionalProperties": true
                  },
                  "namespace": {
                    "type": "string",
                    "maxLength": 63,
                    "description": "Where it would be applied; its references are looked up there."
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "problems"
                  ],
                  "properties": {
                    "problems": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/LintProblem"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/environments": {
      "get": {
        "operationId": "listEnvironments",
        "description": "The pipeline environments that the portal serves and the caller may see.",
        "parameters": [
          {
            "name": "cluster",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items",
                    "incomplete"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/Environment"
                      }
                    },
                    "mayCreate": {
                      "type": "boolean",
                      "description": "False if the caller may not create an environment in any namespace."
                    },
                    "incomplete": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/Gap"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/environments/{cluster}/{namespace}": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "get": {
        "operationId": "getEnvironment",
        "description": "One environment as it is in its cluster. Only callers who may change it get the form's answers.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/EnvironmentDetail"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "delete": {
        "operationId": "deleteEnvironment",
        "description": "Removes an environment with everything in its namespace. Its workloads go first, so that their runs are archived. Answers at once; ask again until the state is Removed.",
        "parameters": [
          {
            "name": "dryRun",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "boolean",
              "default": false
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/EnvironmentRemoval"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/environments/{cluster}/{namespace}/prepare": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "prepareEnvironment",
        "description": "Runs the Job again that checks and prepares the bucket and the database. Answers at once.",
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/environments/{cluster}/{namespace}/network-preview": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "previewEnvironmentNetwork",
        "description": "Returns the network rules that a new or existing environment would get, and warns about what they would block or leave open. Changes nothing, and contacts none of the endpoints.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "required": [
                  "values"
                ],
                "additionalProperties": false,
                "properties": {
                  "values": {
                    "type": "object",
                    "additionalProperties": true,
                    "description": "Values of the environment template. The platform's values fill in the missing ones."
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/NetworkPreview"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/environments/{cluster}/{namespace}/trial": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "get": {
        "operationId": "getEnvironmentTrial",
        "description": "Returns the environment's latest trial run, and the current state of its network rules.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/EnvironmentTrial"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "post": {
        "operationId": "startEnvironmentTrial",
        "description": "Starts a trial run, which replaces one that is still running. Returns at once, so poll while the state is Running. An emergency stop refuses it with 409.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/EnvironmentTrial"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads": {
      "get": {
        "operationId": "listWorkloads",
        "description": "The clusters' workloads, or with archived=true the history of all runs that ended; never a mix. Newest first unless sorted otherwise.",
        "parameters": [
          {
            "name": "cluster",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          },
          {
            "name": "namespace",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          },
          {
            "name": "state",
            "in": "query",
            "allowReserved": true,
            "explode": true,
            "schema": {
              "type": "array",
              "maxItems": 6,
              "items": {
                "$ref": "#/components/schemas/WorkloadState"
              }
            }
          },
          {
            "name": "phase",
            "in": "query",
            "allowReserved": true,
            "explode": true,
            "description": "As `state`, but Failed includes rejected runs.",
            "schema": {
              "type": "array",
              "maxItems": 5,
              "items": {
                "$ref": "#/components/schemas/Phase"
              }
            }
          },
          {
            "name": "shown",
            "in": "query",
            "allowReserved": true,
            "explode": true,
            "description": "As `state`, but by the words that people see.",
            "schema": {
              "type": "array",
              "maxItems": 11,
              "items": {
                "$ref": "#/components/schemas/ShownState"
              }
            }
          },
          {
            "name": "owner",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 253
            }
          },
          {
            "name": "requester",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 253
            }
          },
          {
            "name": "pipeline",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 253
            }
          },
          {
            "name": "schedule",
            "in": "query",
            "allowReserved": true,
            "description": "Only runs of the schedule with this name. Use it with cluster and namespace.",
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          },
          {
            "name": "target",
            "in": "query",
            "allowReserved": true,
            "description": "Only runs that work on the catalog entity with this ref.",
            "schema": {
              "type": "string",
              "maxLength": 253
            }
          },
          {
            "name": "createdSince",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "format": "date-time"
            }
          },
          {
            "name": "createdUntil",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "format": "date-time"
            }
          },
          {
            "name": "finishedSince",
            "in": "query",
            "allowReserved": true,
            "description": "Only runs that have ended since then.",
            "schema": {
              "type": "string",
              "format": "date-time"
            }
          },
          {
            "name": "mine",
            "in": "query",
            "allowReserved": true,
            "description": "Requested by the caller or owned by the caller or a group of theirs.",
            "schema": {
              "type": "boolean"
            }
          },
          {
            "name": "waitingForMe",
            "in": "query",
            "allowReserved": true,
            "description": "With a waiting gate that the caller can decide. False: with one that only others can decide.",
            "schema": {
              "type": "boolean"
            }
          },
          {
            "name": "q",
            "in": "query",
            "allowReserved": true,
            "description": "Text in name or objective.",
            "schema": {
              "type": "string",
              "maxLength": 200
            }
          },
          {
            "name": "sort",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "enum": [
                "created",
                "-created",
                "name",
                "-name",
                "owner",
                "-owner",
                "pipeline",
                "-pipeline",
                "state",
                "-state",
                "deadline",
                "-deadline"
              ],
              "default": "-created"
            }
          },
          {
            "name": "cursor",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 1024
            }
          },
          {
            "name": "limit",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "integer",
              "minimum": 1,
              "maximum": 100,
              "default": 25
            }
          },
          {
            "name": "archived",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "boolean",
              "default": false
            }
          },
          {
            "name": "groupBatches",
            "in": "query",
            "allowReserved": true,
            "description": "Lists only one workload of each batch. `batches` and `total` count all of them.",
            "schema": {
              "type": "boolean"
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/WorkloadPage"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "post": {
        "operationId": "createWorkload",
        "description": "Launch a workload. With dryRun the API server and the pre-flight check everything and nothing is created. The same user and Idempotency-Key is the same launch as long as its workload exists: repeating it returns that workload. Without a key each call is a launch of its own.",
        "parameters": [
          {
            "name": "Idempotency-Key",
            "in": "header",
            "schema": {
              "type": "string",
              "minLength": 8,
              "maxLength": 128
            }
          },
          {
            "name": "dryRun",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "boolean",
              "default": false
            }
          }
        ],
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/LaunchRequest"
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "What would be created",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/LaunchPreview"
                }
              }
            }
          },
          "201": {
            "description": "Created, now or before",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/WorkloadDetail"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/filters": {
      "get": {
        "operationId": "listWorkloadFilters",
        "description": "What the list can be filtered by, out of everything that the caller may read.",
        "parameters": [
          {
            "name": "archived",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "boolean",
              "default": false
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/WorkloadFilters"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        }
      ],
      "get": {
        "operationId": "getWorkload",
        "description": "One workload, live or else its newest archived attempt.",
        "parameters": [
          {
            "name": "attempt",
            "in": "query",
            "allowReserved": true,
            "description": "An earlier attempt, with its own spec and gates.",
            "schema": {
              "type": "integer",
              "minimum": 1,
              "maximum": 1001
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/WorkloadDetail"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "delete": {
        "operationId": "deleteWorkload",
        "description": "Deletes a workload from its cluster, which ends its run at once. Its attempts and artifacts stay in the archive.",
        "parameters": [
          {
            "name": "uid",
            "in": "query",
            "allowReserved": true,
            "required": true,
            "description": "Of the workload that the caller saw. Another one of the same name stays.",
            "schema": {
              "type": "string",
              "maxLength": 64
            }
          }
        ],
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/run-again": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        }
      ],
      "post": {
        "operationId": "runAgain",
        "description": "Asks for another attempt, with the caller as its requester. Gates ask again. Repeating the request starts no further attempt.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/RunAgainRequest"
              }
            }
          }
        },
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/stop": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        }
      ],
      "post": {
        "operationId": "stopRun",
        "description": "Ends the run of an attempt. From then on, nobody can approve at its gates.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/StopRequest"
              }
            }
          }
        },
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        }
      ],
      "get": {
        "operationId": "getAttempt",
        "description": "The run's graph, steps not started included; live, or archived once Argo has removed the Workflow.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Attempt"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/artifacts": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        }
      ],
      "get": {
        "operationId": "listArtifacts",
        "description": "Files that the attempt's steps stored, from the steps' manifests.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/Artifact"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/nodes/{nodeId}/artifacts/{artifact}": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        },
        {
          "name": "nodeId",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "artifact",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        }
      ],
      "get": {
        "operationId": "readArtifact",
        "description": "Streams one file. Ranges are honoured; the content type is a safe one, HTML comes as text.",
        "parameters": [
          {
            "name": "file",
            "in": "query",
            "allowReserved": true,
            "description": "The file inside a directory artifact, as listed.",
            "schema": {
              "type": "string",
              "maxLength": 512
            }
          },
          {
            "name": "download",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "boolean",
              "default": false
            }
          }
        ],
        "responses": {
          "200": {
            "description": "The whole file",
            "content": {
              "*/*": {
                "schema": {
                  "type": "string",
                  "format": "binary"
                }
              }
            }
          },
          "206": {
            "description": "The range asked for",
            "content": {
              "*/*": {
                "schema": {
                  "type": "string",
                  "format": "binary"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/gates/{nodeId}": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        },
        {
          "name": "nodeId",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        }
      ],
      "get": {
        "operationId": "getGate",
        "description": "Everything about one gate: what the agent proposes, what the policy says about each action, what earlier attempts did, and what runs after an approval. Needs the permission to read the artifacts.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/GateDossier"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/gates/{nodeId}/attestation": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        },
        {
          "name": "nodeId",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        }
      ],
      "get": {
        "operationId": "getAttestation",
        "description": "The signed record of a decided or cancelled gate: an in-toto statement in a DSSE envelope, in a Sigstore bundle. 409 if the gate still waits, or if the portal can't prove what people saw and decided.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/SignedRecord"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/signing-keys": {
      "get": {
        "operationId": "listSigningKeys",
        "description": "The public keys of signed records, the current one first. Empty if the portal signs none.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/SigningKey"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/events": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        }
      ],
      "get": {
        "operationId": "listEvents",
        "description": "What Kubernetes and Argo reported about the attempt, newest first. A cluster deletes events after about an hour.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "maxItems": 500,
                      "items": {
                        "$ref": "#/components/schemas/RunEvent"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/nodes/{nodeId}/log": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        },
        {
          "name": "nodeId",
          "in": "path",
          "required": true,
          "description": "A step, or one of its tries. A step stands for its last try.",
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        }
      ],
      "get": {
        "operationId": "readLog",
        "description": "Streams the log of a step, from its pod or from where Argo stored it. Known secrets and common token formats are masked, and very long lines are cut. Lines in square brackets that start with `portal:` are notes of the portal.",
        "parameters": [
          {
            "name": "container",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63,
              "default": "main"
            }
          },
          {
            "name": "follow",
            "in": "query",
            "allowReserved": true,
            "description": "Waits for new lines until the step has ended.",
            "schema": {
              "type": "boolean",
              "default": false
            }
          },
          {
            "name": "tail",
            "in": "query",
            "allowReserved": true,
            "description": "Only so many lines from the end, and at most 8 MiB of a stored log.",
            "schema": {
              "type": "integer",
              "minimum": 1,
              "maximum": 100000
            }
          },
          {
            "name": "download",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "boolean",
              "default": false
            }
          }
        ],
        "responses": {
          "200": {
            "description": "The log",
            "content": {
              "text/plain": {
                "schema": {
                  "type": "string"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/proposals/{digest}": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        },
        {
          "name": "digest",
          "in": "path",
          "required": true,
          "description": "The `proposalDigest` of the gate.",
          "schema": {
            "type": "string",
            "pattern": "^sha256:[0-9a-f]{64}$"
          }
        }
      ],
      "get": {
        "operationId": "getProposal",
        "description": "What the agent proposes at a gate. The digest proves that it is the same as when the gate opened.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Proposal"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/results": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "attempt",
          "in": "path",
          "required": true,
          "schema": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001
          }
        }
      ],
      "get": {
        "operationId": "listResults",
        "description": "What the steps of an attempt say that they have done.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/StepResult"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/decisions": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "nodeId",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        }
      ],
      "post": {
        "operationId": "decideGate",
        "description": "Records a person's decision at a waiting gate. The same user, gate and Idempotency-Key is the same decision: repeating it returns what was recorded. Service principals and on-behalf-of tokens are refused.",
        "parameters": [
          {
            "name": "Idempotency-Key",
            "in": "header",
            "required": true,
            "schema": {
              "type": "string",
              "minLength": 8,
              "maxLength": 128
            }
          }
        ],
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/DecisionRequest"
              }
            }
          }
        },
        "responses": {
          "201": {
            "description": "Recorded, now or before",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Decision"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/reminders": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "nodeId",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        }
      ],
      "post": {
        "operationId": "remindApprovers",
        "description": "The requester of a run reminds those who can decide at its gate, at most once an hour.",
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/continuations": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        },
        {
          "name": "nodeId",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        }
      ],
      "post": {
        "operationId": "continueActions",
        "description": "An approver lets the portal run the approved actions that wait, with the rights of this approver.",
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/approvals": {
      "post": {
        "operationId": "requestApproval",
        "description": "Asks people or the policy. The same caller and Idempotency-Key is the same request. Without a key, each call asks again. With dryRun the backend runs the same checks, and asks nobody. A caller with too many open requests gets 429.",
        "parameters": [
          {
            "name": "dryRun",
            "in": "query",
            "schema": {
              "type": "boolean",
              "default": false
            }
          },
          {
            "name": "Idempotency-Key",
            "in": "header",
            "schema": {
              "type": "string",
              "minLength": 1,
              "maxLength": 128
            }
          }
        ],
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/ApprovalRequest"
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "A dry run",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/LaunchPreview"
                }
              }
            }
          },
          "201": {
            "description": "Asked",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/ApprovalReceipt"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/approvals/{id}": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        }
      ],
      "get": {
        "operationId": "getApproval",
        "description": "The answer to a request.",
        "parameters": [
          {
            "name": "wait",
            "in": "query",
            "description": "Seconds to wait for the final answer. More than 25 counts as 25. Repeat the call until `isEnded` or `mayProceed` is true.",
            "schema": {
              "type": "integer",
              "minimum": 0
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Approval"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "delete": {
        "operationId": "withdrawApproval",
        "description": "Withdraws a request, and returns its answer. If the request had already ended, nothing changes and `isStopped` is false. A service can withdraw only its own requests. A person must be the requester, or have the permission to stop the workload.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Approval"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/workloads/{cluster}/{namespace}/{name}/approval": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        }
      ],
      "get": {
        "operationId": "getWorkloadApproval",
        "description": "The same for a request that somebody launched as a workload. It is about the first gate of the first attempt.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Approval"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/schedules": {
      "get": {
        "operationId": "listSchedules",
        "description": "The schedules that the caller may read, by name.",
        "parameters": [
          {
            "name": "pipeline",
            "in": "query",
            "allowReserved": true,
            "description": "Only schedules of the pipeline with this name.",
            "schema": {
              "type": "string",
              "maxLength": 253
            }
          },
          {
            "name": "cluster",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          },
          {
            "name": "namespace",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 63
            }
          },
          {
            "name": "q",
            "in": "query",
            "allowReserved": true,
            "description": "Text in name or objective.",
            "schema": {
              "type": "string",
              "maxLength": 200
            }
          },
          {
            "name": "cursor",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 1024
            }
          },
          {
            "name": "limit",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "integer",
              "minimum": 1,
              "maximum": 100,
              "default": 25
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/SchedulePage"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "post": {
        "operationId": "createSchedule",
        "description": "Creates a schedule, with the caller as the requester of its workloads. Refuses a workload that could not be launched now. The same user and Idempotency-Key is the same schedule: repeating it returns that schedule.",
        "parameters": [
          {
            "name": "Idempotency-Key",
            "in": "header",
            "schema": {
              "type": "string",
              "minLength": 8,
              "maxLength": 128
            }
          }
        ],
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/ScheduleRequest"
              }
            }
          }
        },
        "responses": {
          "201": {
            "description": "Created",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Schedule"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/schedules/{cluster}/{namespace}/{name}": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        }
      ],
      "get": {
        "operationId": "getSchedule",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Schedule"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "patch": {
        "operationId": "changeSchedule",
        "description": "Changes when a schedule launches workloads, and what it launches. The caller becomes their requester. Replaces the whole timing.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/ScheduleChange"
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Schedule"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "delete": {
        "operationId": "deleteSchedule",
        "description": "Deletes a schedule. Its workloads stay.",
        "parameters": [
          {
            "name": "uid",
            "in": "query",
            "allowReserved": true,
            "required": true,
            "description": "Of the schedule that the caller saw. Another one of the same name stays.",
            "schema": {
              "type": "string",
              "maxLength": 64
            }
          }
        ],
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/schedules/{cluster}/{namespace}/{name}/runs": {
      "parameters": [
        {
          "name": "cluster",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "namespace",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "name",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 253
          }
        },
        {
          "name": "uid",
          "in": "query",
          "allowReserved": true,
          "description": "Of the workload that is meant. Without it, the newest one of this name.",
          "schema": {
            "type": "string",
            "maxLength": 64
          }
        }
      ],
      "post": {
        "operationId": "runSchedule",
        "description": "Launches the workload of a schedule now, with the caller as its requester. It is a run of the schedule, so there is at most one in a minute: with the concurrency policy Allow, another call returns that run while it is active. Otherwise it gets a 409. The same user and Idempotency-Key is the same run: repeating it returns that run.",
        "parameters": [
          {
            "name": "Idempotency-Key",
            "in": "header",
            "schema": {
              "type": "string",
              "minLength": 8,
              "maxLength": 128
            }
          }
        ],
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/ScheduleRunRequest"
              }
            }
          }
        },
        "responses": {
          "201": {
            "description": "Created",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/WorkloadDetail"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pull-requests": {
      "get": {
        "operationId": "listPullRequests",
        "description": "Up to 50 pull requests that runs opened for a catalog entity. The open ones come first, then the latest.",
        "parameters": [
          {
            "name": "target",
            "in": "query",
            "required": true,
            "allowReserved": true,
            "description": "An entity ref.",
            "schema": {
              "type": "string",
              "maxLength": 253
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "type": "object",
                  "required": [
                    "items"
                  ],
                  "properties": {
                    "items": {
                      "type": "array",
                      "items": {
                        "$ref": "#/components/schemas/TargetPullRequest"
                      }
                    }
                  }
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/pull-requests/refresh": {
      "post": {
        "operationId": "refreshPullRequests",
        "description": "Asks the backend to read these pull requests soon, within the Git server's request budget. Skips those that are merged, or that the caller may not view.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "additionalProperties": false,
                "required": [
                  "urls"
                ],
                "properties": {
                  "urls": {
                    "type": "array",
                    "minItems": 1,
                    "maxItems": 200,
                    "items": {
                      "type": "string",
                      "maxLength": 2048
                    }
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/batches": {
      "get": {
        "operationId": "listBatches",
        "description": "The batches that the caller created, newest first.",
        "parameters": [
          {
            "name": "all",
            "in": "query",
            "allowReserved": true,
            "description": "Also those of others whose workloads the caller may read.",
            "schema": {
              "type": "boolean"
            }
          },
          {
            "name": "cursor",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 1024
            }
          },
          {
            "name": "limit",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "integer",
              "minimum": 1,
              "maximum": 100,
              "default": 25
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/BatchPage"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "post": {
        "operationId": "createBatch",
        "description": "Launches one workload for each target. The same user and Idempotency-Key is the same batch.",
        "parameters": [
          {
            "name": "Idempotency-Key",
            "in": "header",
            "schema": {
              "type": "string",
              "minLength": 8,
              "maxLength": 128
            }
          }
        ],
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/BatchRequest"
              }
            }
          }
        },
        "responses": {
          "201": {
            "description": "The batch",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Batch"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/batches/{id}": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "get": {
        "operationId": "getBatch",
        "description": "The batch's creator sees every target. Others see the targets whose workloads they may read.",
        "responses": {
          "200": {
            "description": "The batch",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Batch"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/batches/{id}/targets/run": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "runBatchTargets",
        "description": "Launches these targets, or runs them again, with the caller as their requester. It skips those that are under way. If one can't run, its message says why.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "type": "object",
                "additionalProperties": false,
                "required": [
                  "targets"
                ],
                "properties": {
                  "targets": {
                    "type": "array",
                    "minItems": 1,
                    "maxItems": 200,
                    "description": "Entity refs.",
                    "items": {
                      "type": "string",
                      "maxLength": 253
                    }
                  }
                }
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "The batch",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Batch"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/batches/{id}/gates/reminders": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "remindBatchApprovers",
        "description": "Sends one reminder to each person who can decide at a gate of the batch, at most once an hour.",
        "responses": {
          "200": {
            "$ref": "#/components/responses/Requested"
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/batches/{id}/{action}": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        },
        {
          "name": "action",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "enum": [
              "launch",
              "retry",
              "stop"
            ]
          }
        }
      ],
      "post": {
        "operationId": "controlBatch",
        "description": "launch: launches the targets that are NotLaunched. retry: runs Failed targets again, and launches Refused ones. stop: stops the targets that are Queued, Running or Waiting. Repeating a call is safe. If it fails for one target, that target's message says why.",
        "responses": {
          "200": {
            "description": "The batch",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/Batch"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/emergency-stops": {
      "get": {
        "operationId": "listEmergencyStops",
        "description": "The stops that are in force and that concern the caller, and those released in the last 7 days.",
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/EmergencyStopList"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      },
      "post": {
        "operationId": "createEmergencyStop",
        "description": "Stops everything, one environment or one pipeline. When it returns, nothing starts there any more. If that scope is already stopped, it returns that stop.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/EmergencyStopRequest"
              }
            }
          }
        },
        "responses": {
          "201": {
            "description": "The stop",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/EmergencyStop"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/emergency-stops/{id}/release": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "releaseEmergencyStop",
        "description": "Restarts nothing, and catches up on no schedule. Repeating it is safe.",
        "responses": {
          "200": {
            "description": "The stop",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/EmergencyStop"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/emergency-stops/{id}/approvals": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "get": {
        "operationId": "listHeldApprovals",
        "description": "Lists the approved requests that the stop holds and that the caller may read, newest first. It includes those whose workloads were deleted from the cluster. A released stop holds none.",
        "parameters": [
          {
            "name": "received",
            "in": "query",
            "allowReserved": true,
            "description": "Lists the approvals that a client has already received, instead of the others.",
            "schema": {
              "type": "boolean",
              "default": false
            }
          },
          {
            "name": "cursor",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 1024
            }
          },
          {
            "name": "limit",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "integer",
              "minimum": 1,
              "maximum": 100,
              "default": 25
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/HeldApprovalPage"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/emergency-stops/{id}/revocations": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "post": {
        "operationId": "revokeHeldApprovals",
        "description": "Revokes approvals that the stop holds, so that their requests become `Failed`. It can't be undone, and repeating it is safe. Returns 409 after the release.",
        "requestBody": {
          "required": true,
          "content": {
            "application/json": {
              "schema": {
                "$ref": "#/components/schemas/RevocationRequest"
              }
            }
          }
        },
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/RevocationResult"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    },
    "/emergency-stops/{id}/workloads": {
      "parameters": [
        {
          "name": "id",
          "in": "path",
          "required": true,
          "schema": {
            "type": "string",
            "maxLength": 63
          }
        }
      ],
      "get": {
        "operationId": "listStoppedWorkloads",
        "description": "The runs that the stop ended, and that the caller may read.",
        "parameters": [
          {
            "name": "cursor",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "string",
              "maxLength": 1024
            }
          },
          {
            "name": "limit",
            "in": "query",
            "allowReserved": true,
            "schema": {
              "type": "integer",
              "minimum": 1,
              "maximum": 100,
              "default": 25
            }
          }
        ],
        "responses": {
          "200": {
            "description": "OK",
            "content": {
              "application/json": {
                "schema": {
                  "$ref": "#/components/schemas/WorkloadPage"
                }
              }
            }
          },
          "default": {
            "$ref": "#/components/responses/Error"
          }
        }
      }
    }
  },
  "components": {
    "responses": {
      "Requested": {
        "description": "The request is recorded, or nothing was left to do.",
        "content": {
          "application/json": {
            "schema": {
              "$ref": "#/components/schemas/RequestResult"
            }
          }
        }
      },
      "Error": {
        "description": "An error that says what happened, where and what to do.",
        "content": {
          "application/json": {
            "schema": {
              "$ref": "#/components/schemas/Error"
            }
          }
        }
      }
    },
    "schemas": {
      "Error": {
        "type": "object",
        "required": [
          "error",
          "response"
        ],
        "properties": {
          "error": {
            "type": "object",
            "required": [
              "name",
              "message"
            ],
            "properties": {
              "name": {
                "type": "string"
              },
              "message": {
                "type": "string"
              }
            }
          },
          "request": {
            "type": "object",
            "properties": {
              "method": {
                "type": "string"
              },
              "url": {
                "type": "string"
              }
            }
          },
          "response": {
            "type": "object",
            "required": [
              "statusCode"
            ],
            "properties": {
              "statusCode": {
                "type": "integer"
              }
            }
          }
        }
      },
      "Phase": {
        "type": "string",
        "enum": [
          "Pending",
          "Running",
          "Suspended",
          "Completed",
          "Failed"
        ]
      },
      "WorkloadState": {
        "type": "string",
        "description": "How a run stands, in one word. As its phase, but a run that ended because a gate did not let it pass is Rejected, not Failed.",
        "enum": [
          "Pending",
          "Running",
          "Suspended",
          "Completed",
          "Failed",
          "Rejected"
        ]
      },
      "Standing": {
        "type": "string",
        "description": "What people should see instead of the state, if there is something. Retrying: a step failed and is tried again. Blocked: the run or a step of it can't start. Differs: the run completed, but its steps did not do exactly what was approved. NothingFound: the run completed, but its agents proposed nothing. Stopped: a person ended the run. Expired: nobody decided at a gate in time.",
        "enum": [
          "Retrying",
          "Blocked",
          "Differs",
          "NothingFound",
          "Stopped",
          "Expired"
        ]
      },
      "ShownState": {
        "type": "string",
        "description": "The word that people see: the standing, or else the state.",
        "enum": [
          "Pending",
          "Running",
          "Retrying",
          "Blocked",
          "Suspended",
          "Completed",
          "Differs",
          "NothingFound",
          "Failed",
          "Rejected",
          "Expired",
          "Stopped"
        ]
      },
      "GateState": {
        "type": "string",
        "enum": [
          "Waiting",
          "Approved",
          "Answered",
          "Rejected",
          "TimedOut",
          "Bypassed",
          "Cancelled"
        ],
        "description": "`Answered` occurs only in connected namespaces: people supplied the outputs of the step, and the run continued with them."
      },
      "SetupReport": {
        "type": "object",
        "required": [
          "sections"
        ],
        "properties": {
          "version": {
            "type": "string",
            "description": "Of the backend plugin."
          },
          "sections": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/SetupSection"
            }
          }
        }
      },
      "SetupSection": {
        "type": "object",
        "required": [
          "name",
          "lines"
        ],
        "properties": {
          "name": {
            "type": "string",
            "description": "The cluster. Empty for the portal itself."
          },
          "lines": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/SetupLine"
            }
          }
        }
      },
      "SetupLine": {
        "type": "object",
        "required": [
          "what",
          "healthy"
        ],
        "properties": {
          "what": {
            "type": "string",
            "description": "What should be true."
          },
          "healthy": {
            "type": "boolean",
            "description": "Whether it is."
          },
          "unchecked": {
            "type": "boolean",
            "description": "True if the portal could not find out. Then it is not healthy either."
          },
          "warning": {
            "type": "boolean",
            "description": "True for something that needs attention but is no failure. The line is then healthy, and `what` states the finding."
          },
          "reason": {
            "type": "string"
          },
          "cure": {
            "type": "array",
            "description": "What an administrator can do, e.g. commands.",
            "items": {
              "type": "string"
            }
          }
        }
      },
      "Cluster": {
        "type": "object",
        "required": [
          "name",
          "namespaces",
          "healthy"
        ],
        "properties": {
          "name": {
            "type": "string"
          },
          "namespaces": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Where workloads are watched and the caller may see environments."
          },
          "healthy": {
            "type": "boolean"
          },
          "message": {
            "type": "string",
            "description": "Why it is not healthy."
          },
          "problems": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Gap"
            },
            "description": "Namespaces that can't be read while the others can."
          },
          "newNamespaces": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "What templates may call a new namespace, e.g. `team-*`, where * stands for any characters."
          },
          "sharedServices": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "What the platform shares with environments: `s3`, `postgres`, `browserless` or `litellm`."
          },
          "offerInstall": {
            "type": "boolean",
            "description": "Whether forms offer to install services in an environment."
          },
          "environmentDefaults": {
            "type": "object",
            "additionalProperties": {
              "type": "string"
            },
            "description": "What the platform uses for empty fields of the environment form, e.g. `proxyUrl`. Only for callers who may apply manifests."
          },
          "writeProblem": {
            "type": "string",
            "description": "Why the portal changes nothing in this cluster, e.g. because another portal holds it."
          }
        }
      },
      "Gap": {
        "type": "object",
        "description": "What the portal can't read now. What it tells of it may be old, or missing though it exists.",
        "required": [
          "cluster",
          "message"
        ],
        "properties": {
          "cluster": {
            "type": "string"
          },
          "namespace": {
            "type": "string",
            "description": "Absent for the whole cluster."
          },
          "message": {
            "type": "string"
          }
        }
      },
      "PolicyEngine": {
        "type": "object",
        "description": "What is asked at gates, and whether it answers. It is asked anew at most every 15 seconds.",
        "required": [
          "engine",
          "healthy"
        ],
        "properties": {
          "engine": {
            "type": "string",
            "description": "`wasm` or `opa`."
          },
          "healthy": {
            "type": "boolean"
          },
          "message": {
            "type": "string",
            "description": "Why it is not healthy."
          }
        }
      },
      "ObjectKey": {
        "type": "object",
        "required": [
          "apiVersion",
          "kind",
          "name"
        ],
        "properties": {
          "apiVersion": {
            "type": "string",
            "maxLength": 316
          },
          "kind": {
            "type": "string",
            "maxLength": 63
          },
          "namespace": {
            "type": "string",
            "maxLength": 63,
            "description": "Absent for what belongs to the whole cluster."
          },
          "name": {
            "type": "string",
            "maxLength": 253
          }
        }
      },
      "ManifestRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "manifests"
        ],
        "properties": {
          "manifests": {
            "type": "array",
            "minItems": 1,
            "maxItems": 200,
            "items": {
              "type": "object",
              "additionalProperties": true
            },
            "description": "Whole objects. A Secret may come without values: annotations say where they come from."
          },
          "namespace": {
            "type": "string",
            "maxLength": 63,
            "description": "For namespaced objects that name none."
          },
          "prune": {
            "type": "object",
            "required": [
              "labelSelector"
            ],
            "properties": {
              "labelSelector": {
                "type": "string",
                "minLength": 1,
                "maxLength": 512
              },
              "data": {
                "type": "string",
                "enum": [
                  "keep",
                  "delete"
                ],
                "description": "keep: StatefulSets stay, with all objects of their names. delete: their volumes go too. Default: they go, and their volumes stay."
              }
            },
            "description": "Deletes what the same person, or the platform, applied earlier with these labels in the same namespaces and no longer asks for."
          },
          "replaceEdits": {
            "type": "boolean",
            "description": "Replaces what somebody edited with kubectl. Fields that another tool applies stay protected."
          }
        }
      },
      "ManifestResult": {
        "type": "object",
        "required": [
          "complete",
          "objects"
        ],
        "properties": {
          "complete": {
            "type": "boolean",
            "description": "True when nothing failed."
          },
          "objects": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/ManifestOutcome"
            },
            "description": "In the order in which they are applied."
          }
        }
      },
      "ManifestOutcome": {
        "allOf": [
          {
            "$ref": "#/components/schemas/ObjectKey"
          },
          {
            "type": "object",
            "required": [
              "outcome"
            ],
            "properties": {
              "outcome": {
                "type": "string",
                "enum": [
                  "created",
                  "configured",
                  "unchanged",
                  "pruned",
                  "failed",
                  "skipped"
                ],
                "description": "skipped: not tried, since another one failed before it."
              },
              "message": {
                "type": "string",
                "description": "Why it failed, and what to do."
              },
              "conflicts": {
                "type": "array",
                "items": {
                  "type": "object",
                  "required": [
                    "field",
                    "manager"
                  ],
                  "properties": {
                    "field": {
                      "type": "string"
                    },
                    "manager": {
                      "type": "string"
                    }
                  }
                },
                "description": "Fields that belong to somebody else; they are never taken by force."
              }
            }
          }
        ]
      },
      "ObjectReadiness": {
        "allOf": [
          {
            "$ref": "#/components/schemas/ObjectKey"
          },
          {
            "type": "object",
            "required": [
              "state"
            ],
            "properties": {
              "state": {
                "type": "string",
                "enum": [
                  "Ready",
                  "Waiting",
                  "Failed",
                  "Missing"
                ]
              },
              "message": {
                "type": "string"
              }
            }
          }
        ]
      },
      "LintProblem": {
        "type": "object",
        "required": [
          "severity",
          "path",
          "message"
        ],
        "properties": {
          "severity": {
            "type": "string",
            "enum": [
              "error",
              "warning"
            ],
            "description": "Errors would make runs fail or pass a gate unseen; warnings are advice."
          },
          "path": {
            "type": "string",
            "description": "Field, e.g. spec.templates[2].dag.tasks[0].depends."
          },
          "rule": {
            "type": "string",
            "description": "Stable name of the rule."
          },
          "message": {
            "type": "string"
          }
        }
      },
      "Environment": {
        "type": "object",
        "required": [
          "cluster",
          "namespace",
          "title",
          "pipelines",
          "mayLaunch"
        ],
        "properties": {
          "cluster": {
            "type": "string"
          },
          "namespace": {
            "type": "string"
          },
          "title": {
            "type": "string"
          },
          "description": {
            "type": "string"
          },
          "owner": {
            "type": "string",
            "description": "Entity ref."
          },
          "system": {
            "type": "string",
            "description": "Entity ref."
          },
          "bucket": {
            "type": "string"
          },
          "external": {
            "type": "boolean",
            "description": "True when a repository registers its entity."
          },
          "pipelines": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Names of the WorkflowTemplates that may be launched there."
          },
          "mayLaunch": {
            "type": "boolean",
            "description": "Whether the caller may launch there."
          },
          "mayChange": {
            "type": "boolean",
            "description": "Whether the caller may change and test the environment. Only in the list."
          },
          "mayAddPipeline": {
            "type": "boolean",
            "description": "Whether the caller may apply a pipeline there. Only in the list."
          },
          "mayRemove": {
            "type": "boolean",
            "description": "Whether the caller may remove the environment. Only in the list."
          }
        }
      },
      "PipelineActivityList": {
        "type": "object",
        "required": [
          "items",
          "restricted",
          "incomplete"
        ],
        "properties": {
          "items": {
            "type": "array",
            "description": "Leaves out pipelines without runs that the caller may read.",
            "items": {
              "type": "object",
              "required": [
                "cluster",
                "namespace",
                "name",
                "active",
                "lastRuns"
              ],
              "properties": {
                "cluster": {
                  "type": "string"
                },
                "namespace": {
                  "type": "string"
                },
                "name": {
                  "type": "string"
                },
                "active": {
                  "type": "array",
                  "description": "The number of unfinished runs in each state.",
                  "items": {
                    "type": "object",
                    "required": [
                      "state",
                      "count"
                    ],
                    "properties": {
                      "state": {
                        "$ref": "#/components/schemas/ShownState"
                      },
                      "count": {
                        "type": "integer"
                      }
                    }
                  }
                },
                "lastRuns": {
                  "type": "array",
                  "description": "Up to five finished runs, most recently launched first.",
                  "items": {
                    "type": "object",
                    "required": [
                      "name",
                      "uid",
                      "state",
                      "createdAt"
                    ],
                    "properties": {
                      "name": {
                        "type": "string"
                      },
                      "uid": {
                        "type": "string"
                      },
                      "state": {
                        "$ref": "#/components/schemas/WorkloadState"
                      },
                      "standing": {
                        "$ref": "#/components/schemas/Standing"
                      },
                      "target": {
                        "type": "string",
                        "description": "Ref of the catalog entity that the run worked on."
                      },
                      "createdAt": {
                        "type": "string",
                        "format": "date-time"
                      }
                    }
                  }
                }
              }
            }
          },
          "restricted": {
            "type": "boolean",
            "description": "True if the permission policy may hide runs from the caller."
          },
          "incomplete": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Gap"
            }
          }
        }
      },
      "EnvironmentDetail": {
        "allOf": [
          {
            "$ref": "#/components/schemas/Environment"
          },
          {
            "type": "object",
            "required": [
              "checks"
            ],
            "properties": {
              "limits": {
                "type": "object",
                "description": "Absent if the portal could not read them.",
                "additionalProperties": {
                  "$ref": "#/components/schemas/EnvironmentLimit"
                }
              },
              "version": {
                "type": "string",
                "enum": [
                  "current",
                  "older"
                ],
                "description": "Whether the environment is as today's template makes it."
              },
              "content": {
                "$ref": "#/components/schemas/EnvironmentContent"
              },
              "dataLoss": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "Sentences that say which stored data a removal deletes and which it keeps. Only for callers who get `content`."
              },
              "dataServices": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "Installed services that have data, e.g. `postgres`. The environment may not use them any more."
              },
              "checks": {
                "type": "array",
                "items": {
                  "$ref": "#/components/schemas/SetupLine"
                },
                "description": "What runs need there."
              },
              "form": {
                "$ref": "#/components/schemas/TemplateForm"
              }
            }
          }
        ]
      },
      "EnvironmentTrial": {
        "type": "object",
        "description": "A trial run tests that steps start in an environment, reach its services and are isolated.",
        "required": [
          "state",
          "checks",
          "network",
          "mayStart"
        ],
        "properties": {
          "state": {
            "type": "string",
            "enum": [
              "NotRun",
              "Running",
              "Succeeded",
              "Failed"
            ],
            "description": "The state of the latest trial run."
          },
          "startedAt": {
            "type": "string",
            "format": "date-time",
            "description": "When it started."
          },
          "checks": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/SetupLine"
            },
            "description": "What it found. Empty until it has ended."
          },
          "network": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/SetupLine"
            },
            "description": "Checks of the network rules as they are now, including whether the environment counts as isolated."
          },
          "mayStart": {
            "type": "boolean",
            "description": "Whether the caller may start a trial run."
          }
        }
      },
      "NetworkPreview": {
        "type": "object",
        "required": [
          "values",
          "warnings"
        ],
        "properties": {
          "values": {
            "type": "object",
            "description": "The values of the environment template that depend on the cluster.",
            "required": [
              "networkRules",
              "requireTrial",
              "discoveredApiServer"
            ],
            "properties": {
              "networkRules": {
                "type": "string",
                "enum": [
                  "strict",
                  "legacy"
                ],
                "description": "An existing environment keeps its legacy rules unless the request asks for strict ones."
              },
              "requireTrial": {
                "type": "boolean",
                "description": "Whether steps count as isolated only after a trial run."
              },
              "discoveredApiServer": {
                "type": "object",
                "description": "The current endpoints of the API server. Empty if they are unknown.",
                "required": [
                  "cidrs",
                  "ports"
                ],
                "properties": {
                  "cidrs": {
                    "type": "array",
                    "items": {
                      "type": "string"
                    },
                    "description": "One range for each address."
                  },
                  "ports": {
                    "type": "array",
                    "items": {
                      "type": "integer"
                    },
                    "description": "The ports on which it listens."
                  }
                }
              }
            }
          },
          "warnings": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Each names a problem and the value that fixes it."
          }
        }
      },
      "EnvironmentLimit": {
        "type": "object",
        "required": [
          "limit"
        ],
        "properties": {
          "limit": {
            "type": "string",
            "description": "A quantity of Kubernetes, e.g. `24Gi`."
          },
          "used": {
            "type": "string"
          }
        }
      },
      "EnvironmentContent": {
        "type": "object",
        "description": "What a change can disturb, and a removal ends besides the pipelines. Only callers who may change or remove the environment get it.",
        "required": [
          "waiting",
          "running",
          "schedules"
        ],
        "properties": {
          "waiting": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Names of workloads that wait for a decision, at most 50."
          },
          "running": {
            "type": "integer",
            "description": "How many other workloads have not ended."
          },
          "schedules": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Names of active schedules, at most 50."
          }
        }
      },
      "TemplateForm": {
        "type": "object",
        "description": "What exists, as answers of the template that makes it.",
        "required": [
          "template",
          "answers",
          "basis",
          "managers",
          "notInForm"
        ],
        "properties": {
          "template": {
            "type": "string",
            "description": "Entity ref of the template."
          },
          "answers": {
            "type": "object",
            "additionalProperties": true
          },
          "values": {
            "type": "object",
            "additionalProperties": true,
            "description": "Values of the manifests for which the form has no field. The template keeps them."
          },
          "basis": {
            "type": "string",
            "description": "Version of what exists. The template refuses to change another version."
          },
          "managers": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Tools that own the objects, e.g. argocd-controller. The portal does not change these objects."
          },
          "notInForm": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "What the template would not make, in words. A change would replace it."
          },
          "missing": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Parts of the template that somebody has deleted. A change makes them again."
          },
          "locked": {
            "type": "boolean",
            "description": "True if the caller isn't the pipeline's author, a member of its owner or a governor. Absent if a GitOps tool manages it."
          },
          "lockedFields": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Answers that the caller may not change."
          },
          "cappedFields": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Limits that the caller may lower, but not raise or remove."
          }
        }
      },
      "EnvironmentRemoval": {
        "type": "object",
        "required": [
          "state",
          "remaining"
        ],
        "properties": {
          "state": {
            "type": "string",
            "enum": [
              "Planned",
              "Removing",
              "Removed"
            ]
          },
          "message": {
            "type": "string"
          },
          "remaining": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/ObjectKey"
            },
            "description": "What is still there, at most 50 of it."
          },
          "dataLoss": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Sentences that say which stored data is deleted and which is kept. Absent once the environment is gone."
          }
        }
      },
      "PipelineRemoval": {
        "type": "object",
        "required": [
          "state",
          "problems",
          "schedules",
          "runs"
        ],
        "properties": {
          "state": {
            "type": "string",
            "enum": [
              "Planned",
              "Removed"
            ]
          },
          "uid": {
            "type": "string",
            "description": "The uid of the WorkflowTemplate. Absent if it was already gone."
          },
          "problems": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Why the pipeline can't be removed now."
          },
          "schedules": {
            "$ref": "#/components/schemas/PipelineDependents"
          },
          "runs": {
            "$ref": "#/components/schemas/PipelineDependents"
          },
          "hasBatches": {
            "type": "boolean",
            "description": "True if it has batches. They can't launch or retry targets afterwards."
          },
          "handlesRequests": {
            "type": "boolean",
            "description": "True if approval requests use it by default. They fail afterwards."
          }
        }
      },
      "PipelineDependents": {
        "type": "object",
        "description": "A pipeline's schedules, or its unfinished runs and requests.",
        "required": [
          "items",
          "hasMore"
        ],
        "properties": {
          "items": {
            "type": "array",
            "description": "Those that the caller may read, at most 50.",
            "items": {
              "type": "object",
              "required": [
                "name",
                "objective"
              ],
              "properties": {
                "name": {
                  "type": "string"
                },
                "objective": {
                  "type": "string"
                }
              }
            }
          },
          "hasMore": {
            "type": "boolean",
            "description": "True if there are others."
          }
        }
      },
      "PipelineParameter": {
        "type": "object",
        "required": [
          "name",
          "required"
        ],
        "properties": {
          "name": {
            "type": "string"
          },
          "description": {
            "type": "string"
          },
          "default": {
            "type": "string"
          },
          "preselected": {
            "type": "string",
            "description": "What the form for a new launch starts with and sends. A launch without the parameter gets `default`."
          },
          "enum": {
            "type": "array",
            "items": {
              "type": "string"
            }
          },
          "type": {
            "type": "string",
            "enum": [
              "string",
              "text",
              "integer",
              "number",
              "boolean"
            ],
            "description": "How people enter it; text has several lines. Argo passes strings. Default: string."
          },
          "required": {
            "type": "boolean",
            "description": "True when it has no default and the portal does not fill it from the workload's own fields."
          },
          "maxLength": {
            "type": "integer",
            "description": "How many characters forms accept. Default: 768, or 32768 for the type text."
          },
          "filledFrom": {
            "type": "string",
            "enum": [
              "jobId",
              "targetUrls",
              "objective",
              "targetPrefix"
            ],
            "description": "The workload field it is filled from."
          }
        }
      },
      "Pipeline": {
        "type": "object",
        "required": [
          "cluster",
          "namespace",
          "name",
          "kind",
          "title",
          "parameters",
          "gates",
          "problems"
        ],
        "properties": {
          "cluster": {
            "type": "string"
          },
          "namespace": {
            "type": "string"
          },
          "name": {
            "type": "string"
          },
          "kind": {
            "type": "string",
            "enum": [
              "WorkflowTemplate",
              "ClusterWorkflowTemplate"
            ]
          },
          "title": {
            "type": "string"
          },
          "description": {
            "type": "string"
          },
          "parameters": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/PipelineParameter"
            }
          },
          "fixedParameters": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Names of parameters that nobody can set, if the pipeline does not say which ones people may set. Its owner can open them."
          },
          "gates": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Names of its gates."
          },
          "owner": {
            "type": "string",
            "description": "Entity ref."
          },
          "system": {
            "type": "string",
            "description": "Entity ref."
          },
          "dependencyOf": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Refs of the components it works for."
          },
          "targetParameter": {
            "type": "string",
            "description": "The parameter that holds the ref of a component, if the pipeline works on one. The owner of that component must approve."
          },
          "launchable": {
            "type": "boolean",
            "description": "True when the catalog shows it as a software template."
          },
          "connected": {
            "type": "boolean",
            "description": "True for a template of a connected namespace. App-config sets its owner and approval rules, and it has no policy, budget or timeouts."
          },
          "mayChange": {
            "type": "boolean",
            "description": "Whether the caller may change the pipeline, as its author, a governor or a member of its owner. If it is part of its environment, whether they may change that."
          },
          "mayRemove": {
            "type": "boolean",
            "description": "Whether the caller may remove the pipeline."
          },
          "managedBy": {
            "type": "string",
            "description": "The field manager of the tool that applies the pipeline, such as `argocd-controller`. Backstage neither changes nor removes such a pipeline, and its form returns a manifest instead."
          },
          "partOfEnvironment": {
            "type": "boolean",
            "description": "True if the pipeline was installed with its environment, and is changed and removed with it."
          },
          "forPrograms": {
            "type": "boolean",
            "description": "True when people don't start it themselves."
          },
          "external": {
            "type": "boolean",
            "description": "True when a repository registers its entity."
          },
          "terms": {
            "allOf": [
              {
                "$ref": "#/components/schemas/ApprovalRules"
              }
            ],
            "description": "What holds at its gates when a launch asks for nothing else."
          },
          "budget": {
            "type": "object",
            "description": "Its limits on model usage. Absent if they can't be read.",
            "properties": {
              "runUsd": {
                "type": "number"
              },
              "runTokens": {
                "type": "integer"
              },
              "monthUsd": {
                "type": "number"
              }
            }
          },
          "runSeconds": {
            "type": "integer",
            "description": "The `timeouts.execution` of a launch that names none. Absent if the pipeline sets no default."
          },
          "gateSeconds": {
            "type": "integer",
            "description": "How long people have at each gate by default. Forms and templates send it as `timeouts.suspendGate`. A launch without that field gets 30 minutes."
          },
          "problems": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Why the caller can't launch it; empty when they can."
          }
        }
      },
      "ApprovalRules": {
        "type": "object",
        "properties": {
          "mode": {
            "type": "string",
            "enum": [
              "Policy",
              "PolicyThenManual",
              "Manual"
            ]
          },
          "approvers": {
            "type": "array",
            "maxItems": 40,
            "items": {
              "type": "string",
              "maxLength": 253
            }
          },
          "requiredApprovals": {
            "type": "integer",
            "minimum": 1,
            "maximum": 10
          },
          "mustInclude": {
            "type": "array",
            "description": "Groups that must take part.",
            "maxItems": 12,
            "items": {
              "type": "string",
              "maxLength": 253
            }
          },
          "allowSelfApproval": {
            "type": "boolean"
          },
          "onTimeout": {
            "type": "string",
            "description": "Escalate: after the deadline the people in escalateTo can decide too, until a second deadline.",
            "enum": [
              "Reject",
              "Hold",
              "Escalate"
            ]
          },
          "escalateTo": {
            "type": "array",
            "maxItems": 16,
            "items": {
              "type": "string",
              "maxLength": 253
            }
          },
          "threshold": {
            "type": "string"
          },
          "opaPolicy": {
            "type": "string",
            "enum": [
              "strict",
              "permissive"
            ]
          }
        }
      },
      "GateTerms": {
        "allOf": [
          {
            "$ref": "#/components/schemas/ApprovalRules"
          },
          {
            "type": "object",
            "required": [
              "mode",
              "requiredApprovals",
              "allowSelfApproval",
              "onTimeout",
              "threshold",
              "opaPolicy"
            ],
            "properties": {
              "requester": {
                "type": "string"
              }
            }
          }
        ]
      },
      "WorkloadSummary": {
        "type": "object",
        "required": [
          "cluster",
          "namespace",
          "name",
          "uid",
          "objective",
          "pipeline",
          "phase",
          "state",
          "attempt",
          "createdAt",
          "gates",
          "archived"
        ],
        "properties": {
          "cluster": {
            "type": "string"
          },
          "namespace": {
            "type": "string"
          },
          "name": {
            "type": "string"
          },
          "uid": {
            "type": "string"
          },
          "objective": {
            "type": "string",
            "description": "Whole in the detail of one workload; lists have its first 200 characters at most, with \"…\" at the end of a cut one."
          },
          "owner": {
            "type": "string"
          },
          "requester": {
            "type": "string",
            "description": "Absent when unknown or when its seal does not hold."
          },
          "target": {
            "type": "string",
            "description": "Ref of the catalog entity that the run works on."
          },
          "batch": {
            "type": "string",
            "description": "ID of the batch that launched it."
          },
          "schedule": {
            "type": "string",
            "description": "Name of the schedule that launched it."
          },
          "connection": {
            "type": "object",
            "description": "Set if the workload is in a connected namespace.",
            "properties": {
              "argoUrl": {
                "type": "string",
                "description": "The run's page in Argo's UI, if one is configured."
              }
            }
          },
          "external": {
            "type": "object",
            "description": "Set if the run started outside Backstage.",
            "required": [
              "workflowName"
            ],
            "properties": {
              "workflowName": {
                "type": "string"
              },
              "creator": {
                "type": "string",
                "description": "Who started it, according to Argo's labels. It isn't verified."
              }
            }
          },
          "pipeline": {
            "type": "object",
            "required": [
              "name",
              "kind"
            ],
            "properties": {
              "name": {
                "type": "string"
              },
              "kind": {
                "type": "string",
                "enum": [
                  "WorkflowTemplate",
                  "ClusterWorkflowTemplate"
                ]
              },
              "title": {
                "type": "string",
                "description": "For people; absent when the pipeline has none or is gone."
              }
            }
          },
          "phase": {
            "$ref": "#/components/schemas/Phase"
          },
          "state": {
            "$ref": "#/components/schemas/WorkloadState"
          },
          "standing": {
            "$ref": "#/components/schemas/Standing"
          },
          "argoPhase": {
            "type": "string"
          },
          "message": {
            "type": "string"
          },
          "progress": {
            "type": "object",
            "required": [
              "done",
              "total"
            ],
            "properties": {
              "done": {
                "type": "integer"
              },
              "total": {
                "type": "integer"
              }
            }
          },
          "blocked": {
            "type": "string",
            "description": "Why the run, or a step of it, can't start. Absent if they can."
          },
          "attempt": {
            "type": "integer"
          },
          "createdAt": {
            "type": "string",
            "format": "date-time"
          },
          "startedAt": {
            "type": "string",
            "format": "date-time"
          },
          "finishedAt": {
            "type": "string",
            "format": "date-time"
          },
          "gates": {
            "type": "array",
            "description": "Waiting gates only.",
            "items": {
              "$ref": "#/components/schemas/WaitingGate"
            }
          },
          "archived": {
            "type": "boolean"
          }
        }
      },
      "WorkloadFilters": {
        "type": "object",
        "description": "In alphabetical order, at most 500 of each.",
        "required": [
          "clusters",
          "namespaces",
          "owners",
          "pipelines"
        ],
        "properties": {
          "clusters": {
            "type": "array",
            "items": {
              "type": "string"
            }
          },
          "namespaces": {
            "type": "array",
            "items": {
              "type": "string"
            }
          },
          "owners": {
            "type": "array",
            "description": "Entity refs in lower case.",
            "items": {
              "type": "string"
            }
          },
          "pipelines": {
            "type": "array",
            "items": {
              "type": "object",
              "required": [
                "name"
              ],
              "properties": {
                "name": {
                  "type": "string"
                },
                "title": {
                  "type": "string"
                }
              }
            }
          }
        }
      },
      "WaitingGate": {
        "type": "object",
        "required": [
          "nodeId",
          "name",
          "deadline",
          "waitingForMe"
        ],
        "properties": {
          "nodeId": {
            "type": "string"
          },
          "name": {
            "type": "string"
          },
          "title": {
            "type": "string",
            "description": "The name with the groups around it, such as `eu / approve`. Absent if that is only the name."
          },
          "deadline": {
            "type": "string",
            "format": "date-time",
            "description": "`9999-12-31T00:00:00Z` if the gate has none."
          },
          "hasQuestions": {
            "type": "boolean",
            "description": "True if the step has supplied outputs that an approver must answer."
          },
          "waitingForMe": {
            "type": "boolean"
          },
          "approvers": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "The users and groups whose decision is still needed. Absent if only the policy decides."
          },
          "actions": {
            "type": "integer",
            "description": "How many actions it asks for. Absent until the policy has judged them."
          }
        }
      },
      "WorkloadPage": {
        "type": "object",
        "required": [
          "items",
          "counts",
          "total"
        ],
        "properties": {
          "items": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/WorkloadSummary"
            }
          },
          "nextCursor": {
            "type": "string",
            "description": "Absent on the last page."
          },
          "total": {
            "type": "integer",
            "description": "Matches of the whole query."
          },
          "batches": {
            "type": "array",
            "description": "With `groupBatches`: how many matching workloads of the batches on this page are in each state.",
            "items": {
              "type": "object",
              "required": [
                "id",
                "state",
                "count"
              ],
              "properties": {
                "id": {
                  "type": "string"
                },
                "state": {
                  "$ref": "#/components/schemas/ShownState"
                },
                "count": {
                  "type": "integer"
                }
              }
            }
          },
          "waitingGates": {
            "type": "integer",
            "description": "Waiting gates of all matches. With `waitingForMe`, only those that it asks for."
          },
          "counts": {
            "type": "object",
            "description": "For the summary strip, over everything the caller may read, whatever the filter.",
            "required": [
              "waitingForMe",
              "waiting",
              "running",
              "failed24h",
              "failures24h"
            ],
            "properties": {
              "waitingForMe": {
                "type": "integer",
                "description": "Gates. A workload can have several."
              },
              "waiting": {
                "type": "integer"
              },
              "running": {
                "type": "integer"
              },
              "failed24h": {
                "type": "integer",
                "description": "Runs whose state is Failed, also those that a person stopped."
              },
              "failures24h": {
                "type": "integer",
                "description": "Without those that a person stopped. In a list of the archive, with those that are deleted."
              }
            }
          }
        }
      },
      "Condition": {
        "type": "object",
        "required": [
          "type",
          "status",
          "reason",
          "message",
          "lastTransitionTime"
        ],
        "properties": {
          "type": {
            "type": "string"
          },
          "status": {
            "type": "string"
          },
          "reason": {
            "type": "string"
          },
          "message": {
            "type": "string"
          },
          "lastTransitionTime": {
            "type": "string",
            "format": "date-time"
          }
        }
      },
      "WorkloadDetail": {
        "allOf": [
          {
            "$ref": "#/components/schemas/WorkloadSummary"
          },
          {
            "type": "object",
            "required": [
              "spec",
              "conditions",
              "attempts",
              "gateHistory",
              "workflowArtifacts"
            ],
            "properties": {
              "spec": {
                "type": "object",
                "additionalProperties": true,
                "description": "The resource's spec as applied."
              },
              "conditions": {
                "type": "array",
                "items": {
                  "$ref": "#/components/schemas/Condition"
                }
              },
              "attempts": {
                "type": "array",
                "description": "Newest first.",
                "items": {
                  "$ref": "#/components/schemas/AttemptSummary"
                }
              },
              "gateHistory": {
                "type": "array",
                "description": "Gates of the current attempt, newest first.",
                "items": {
                  "$ref": "#/components/schemas/Gate"
                }
              },
              "feedback": {
                "type": "string",
                "description": "The comment with which approvers sent back the attempt before."
              },
              "nextAttempt": {
                "type": "integer",
                "description": "The attempt that follows this one in a moment, because approvers sent the run back or somebody wants to run it again."
              },
              "usage": {
                "$ref": "#/components/schemas/ModelUsage"
              },
              "warnings": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "Only in the response to a launch: warnings about its gates and approvers."
              },
              "revocation": {
                "type": "object",
                "description": "Set if the workload is a request whose approval was revoked. Its gate stays Approved.",
                "required": [
                  "by"
                ],
                "properties": {
                  "by": {
                    "type": "string",
                    "description": "A user, or `service SUBJECT`."
                  },
                  "at": {
                    "type": "string",
                    "format": "date-time",
                    "description": "Absent if an earlier version stored the revocation, or a restored database had lost it."
                  }
                }
              },
              "workflowArtifacts": {
                "type": "object",
                "additionalProperties": {
                  "type": "string"
                }
              },
              "controls": {
                "$ref": "#/components/schemas/RunControls"
              }
            }
          }
        ]
      },
      "RunControls": {
        "type": "object",
        "description": "What the caller can do with a workload in a cluster. Archived workloads have none.",
        "required": [
          "specDigest",
          "specChanges",
          "refusals"
        ],
        "properties": {
          "specDigest": {
            "type": "string",
            "description": "Of what the next attempt runs."
          },
          "specChanges": {
            "type": "object",
            "additionalProperties": true,
            "description": "Fields of the resource's spec that were changed since the shown attempt began. The next attempt runs with them."
          },
          "refusals": {
            "type": "object",
            "description": "Why an action is not possible now. The others are.",
            "properties": {
              "runAgain": {
                "type": "string"
              },
              "stop": {
                "type": "string"
              },
              "delete": {
                "type": "string"
              }
            }
          }
        }
      },
      "RunAgainRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "attempt",
          "specDigest"
        ],
        "properties": {
          "attempt": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001,
            "description": "The newest attempt that the caller saw."
          },
          "specDigest": {
            "type": "string",
            "maxLength": 80,
            "description": "From the workload's `controls`: a spec that was changed since does not run in the caller's name."
          },
          "changes": {
            "type": "object",
            "additionalProperties": false,
            "description": "Other inputs for this attempt. Default: those of the last attempt.",
            "properties": {
              "objective": {
                "type": "string",
                "minLength": 1,
                "maxLength": 32768
              },
              "targetUrls": {
                "type": "array",
                "maxItems": 50,
                "items": {
                  "type": "string",
                  "maxLength": 1024
                }
              },
              "parameters": {
                "type": "object",
                "maxProperties": 64,
                "additionalProperties": {
                  "type": "string",
                  "maxLength": 32768
                }
              }
            }
          }
        }
      },
      "StopRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "attempt",
          "strategy"
        ],
        "properties": {
          "attempt": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1001,
            "description": "The attempt that the caller saw."
          },
          "strategy": {
            "type": "string",
            "enum": [
              "Stop",
              "Terminate"
            ],
            "description": "Stop runs exit handlers, Terminate does not."
          }
        }
      },
      "RequestResult": {
        "type": "object",
        "required": [
          "changed",
          "message"
        ],
        "properties": {
          "changed": {
            "type": "boolean",
            "description": "False if nothing was left to do, e.g. because somebody else was first."
          },
          "message": {
            "type": "string",
            "description": "What happens now, or why nothing does."
          }
        }
      },
      "AttemptSummary": {
        "type": "object",
        "required": [
          "attempt",
          "phase",
          "state"
        ],
        "properties": {
          "attempt": {
            "type": "integer"
          },
          "phase": {
            "$ref": "#/components/schemas/Phase"
          },
          "state": {
            "$ref": "#/components/schemas/WorkloadState"
          },
          "standing": {
            "$ref": "#/components/schemas/Standing"
          },
          "startedAt": {
            "type": "string",
            "format": "date-time"
          },
          "finishedAt": {
            "type": "string",
            "format": "date-time"
          }
        }
      },
      "Gate": {
        "type": "object",
        "required": [
          "nodeId",
          "workflowUid",
          "name",
          "attempt",
          "state",
          "openedAt",
          "deadline",
          "terms",
          "evidenceDigest",
          "decisions",
          "viewer",
          "given",
          "missing"
        ],
        "properties": {
          "nodeId": {
            "type": "string"
          },
          "workflowUid": {
            "type": "string"
          },
          "name": {
            "type": "string"
          },
          "attempt": {
            "type": "integer"
          },
          "state": {
            "$ref": "#/components/schemas/GateState"
          },
          "reason": {
            "type": "string"
          },
          "openedAt": {
            "type": "string",
            "format": "date-time"
          },
          "title": {
            "type": "string",
            "description": "The name with the groups around it, such as `eu / approve`. Absent if that is only the name."
          },
          "deadline": {
            "type": "string",
            "format": "date-time",
            "description": "The deadline in effect, or `9999-12-31T00:00:00Z` if the gate has none."
          },
          "escalatedAt": {
            "type": "string",
            "format": "date-time",
            "description": "Set if the first deadline has passed, and more people can decide."
          },
          "claimedBy": {
            "type": "string",
            "description": "Who should decide. Others can too."
          },
          "resolvedAt": {
            "type": "string",
            "format": "date-time"
          },
          "terms": {
            "$ref": "#/components/schemas/GateTerms"
          },
          "evidenceDigest": {
            "type": "string",
            "description": "Send it with a decision. While the gate waits, it changes if an action that was shown as allowed needs approval."
          },
          "proposalDigest": {
            "type": "string",
            "description": "Set if the agent wrote its proposal to a file. Read it with `getProposal`."
          },
          "doneBefore": {
            "type": "string",
            "description": "One character for each action of the proposal: how many attempts ago a step reported it as done, to the base 36, or a dash. 17 more means that it was approved there, and that nobody can read whether it ran. A to Q: that attempt did an action with the same parameters and another id. These actions only run again if the selection includes them. R to Z: that attempt did the action with other parameters."
          },
          "problem": {
            "type": "string",
            "description": "Why nobody can approve, e.g. because the proposal is not valid. A rejection counts."
          },
          "replacedByBatch": {
            "type": "string",
            "description": "ID of the corrected batch that has replaced this run. Set while the gate still waits."
          },
          "evidenceChanged": {
            "type": "boolean",
            "description": "What the gate opened with is not there any more: no approval counts, a rejection does."
          },
          "policy": {
            "type": "object",
            "required": [
              "verdict",
              "engine",
              "evaluatedAt",
              "inputDigest",
              "reasons"
            ],
            "properties": {
              "verdict": {
                "type": "string",
                "enum": [
                  "allow",
                  "deny",
                  "review"
                ]
              },
              "engine": {
                "type": "string"
              },
              "revision": {
                "type": "string"
              },
              "evaluatedAt": {
                "type": "string",
                "format": "date-time"
              },
              "inputDigest": {
                "type": "string"
              },
              "deniedEdit": {
                "type": "string",
                "description": "Why the policy denies what would run after edits, exclusions, denials and answers."
              },
              "actionVerdicts": {
                "type": "string",
                "description": "One letter for each action of the proposal, in its order: a(llow), r(eview), d(eny)."
              },
              "actionReasons": {
                "type": "string",
                "description": "For each action the place of its reason in `reasons`, or -."
              },
              "reasons": {
                "type": "array",
                "items": {
                  "type": "object",
                  "required": [
                    "code",
                    "message"
                  ],
                  "properties": {
                    "code": {
                      "type": "string"
                    },
                    "message": {
                      "type": "string"
                    },
                    "wouldPass": {
                      "type": "string"
                    }
                  }
                }
              }
            }
          },
          "outcome": {
            "type": "object",
            "description": "What the portal sealed when it ended the gate. Absent if somebody else ended the gate or changed its record.",
            "required": [
              "state",
              "by"
            ],
            "properties": {
              "state": {
                "type": "string",
                "enum": [
                  "Approved",
                  "Answered",
                  "Rejected",
                  "TimedOut"
                ]
              },
              "by": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "Users, or `policy`."
              },
              "comment": {
                "type": "string"
              },
              "sentBack": {
                "type": "boolean",
                "description": "True if another attempt follows."
              },
              "selection": {
                "$ref": "#/components/schemas/Selection"
              },
              "actionVerdicts": {
                "type": "string",
                "description": "As in `policy`. An action with d must not run. Absent if there is none."
              }
            }
          },
          "decisions": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Decision"
            }
          },
          "given": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Who approved and counts."
          },
          "outdated": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Whose approval no longer counts, because an action that they saw as allowed needs approval now. They can approve again."
          },
          "missing": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "What is still needed, in words."
          },
          "approverProblems": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Why approvers can't approve, e.g. that the catalog does not know them. Only of a gate that waits for people."
          },
          "viewer": {
            "type": "object",
            "description": "What the caller may do at this gate, told before the click.",
            "required": [
              "mayDecide"
            ],
            "properties": {
              "mayDecide": {
                "type": "boolean"
              },
              "code": {
                "type": "string",
                "enum": [
                  "resolved",
                  "self-approval",
                  "not-approver",
                  "no-permission",
                  "already-decided",
                  "policy-only",
                  "expired"
                ]
              },
              "reason": {
                "type": "string"
              },
              "mayWithdraw": {
                "type": "boolean",
                "description": "True if the caller's approval counts."
              }
            }
          }
        }
      },
      "SuspendDetails": {
        "type": "object",
        "description": "What a suspend step waits for, and what follows it.",
        "required": [
          "isGate"
        ],
        "properties": {
          "isGate": {
            "type": "boolean",
            "description": "False if the step waits for time or a machine. Nobody is asked then."
          },
          "description": {
            "type": "string",
            "description": "The annotation `workflows.argoproj.io/description` of its template, or else of the run."
          },
          "continuesAt": {
            "type": "string",
            "format": "date-time",
            "description": "When Argo continues without anybody."
          },
          "questions": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Question"
            },
            "description": "Its supplied outputs."
          },
          "next": {
            "type": "object",
            "description": "What follows a decision. Each list has at most 100 steps.",
            "required": [
              "afterApprove",
              "afterReject",
              "handlers",
              "rejectStopsRun"
            ],
            "properties": {
              "afterApprove": {
                "type": "array",
                "items": {
                  "$ref": "#/components/schemas/NextStep"
                }
              },
              "afterReject": {
                "type": "array",
                "items": {
                  "$ref": "#/components/schemas/NextStep"
                },
                "description": "Empty if a rejection stops the run."
              },
              "handlers": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "Exit handlers, which run after either decision."
              },
              "rejectStopsRun": {
                "type": "boolean",
                "description": "False if a rejection fails only this step, so that other branches continue."
              },
              "isIncomplete": {
                "type": "boolean",
                "description": "True if further steps may run, because a list was cut or the templates couldn't be followed."
              }
            }
          }
        }
      },
      "NextStep": {
        "type": "object",
        "required": [
          "name"
        ],
        "properties": {
          "name": {
            "type": "string"
          },
          "when": {
            "type": "string",
            "description": "Its condition, as the template has it. Absent if it has none, or if the decision settles it."
          }
        }
      },
      "GateContext": {
        "type": "object",
        "description": "What a gate without a proposal asks about. The evidence digest covers these values and files, and secrets are masked as in logs.",
        "required": [
          "inputs",
          "parameters",
          "outputs",
          "files",
          "previousSteps"
        ],
        "properties": {
          "suspend": {
            "$ref": "#/components/schemas/SuspendDetails"
          },
          "inputs": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Parameter"
            },
            "description": "The input parameters of the gate."
          },
          "parameters": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Parameter"
            },
            "description": "The parameters of the run, including defaults."
          },
          "outputs": {
            "type": "array",
            "description": "The outputs of earlier steps, nearest first.",
            "items": {
              "type": "object",
              "required": [
                "nodeId",
                "step",
                "parameters"
              ],
              "properties": {
                "nodeId": {
                  "type": "string"
                },
                "step": {
                  "type": "string"
                },
                "parameters": {
                  "type": "array",
                  "items": {
                    "$ref": "#/components/schemas/Parameter"
                  }
                }
              }
            }
          },
          "files": {
            "type": "array",
            "description": "The artifacts of earlier steps, nearest first.",
            "items": {
              "type": "object",
              "required": [
                "nodeId",
                "step",
                "artifact"
              ],
              "properties": {
                "nodeId": {
                  "type": "string"
                },
                "step": {
                  "type": "string"
                },
                "artifact": {
                  "type": "string"
                },
                "file": {
                  "type": "string",
                  "description": "The path inside a directory or an archive."
                },
                "text": {
                  "type": "string",
                  "description": "The content of a text file."
                },
                "problem": {
                  "type": "string",
                  "description": "Why the file isn't shown, or only in part."
                },
                "argoUrl": {
                  "type": "string",
                  "description": "Where Argo's UI has a file that the backend may not read."
                }
              }
            }
          },
          "previousSteps": {
            "type": "array",
            "description": "The steps right before the gate that have a log.",
            "items": {
              "type": "object",
              "required": [
                "nodeId",
                "step"
              ],
              "properties": {
                "nodeId": {
                  "type": "string"
                },
                "step": {
                  "type": "string"
                }
              }
            }
          },
          "problem": {
            "type": "string",
            "description": "What can't be shown, and why."
          }
        }
      },
      "GateDossier": {
        "type": "object",
        "required": [
          "gate",
          "isReadable",
          "questions",
          "actions"
        ],
        "properties": {
          "gate": {
            "$ref": "#/components/schemas/Gate"
          },
          "isReadable": {
            "type": "boolean",
            "description": "False if the agent wrote no proposal, or if nobody can read the one of this gate."
          },
          "summary": {
            "type": "string"
          },
          "confidence": {
            "type": "number",
            "minimum": 0,
            "maximum": 1
          },
          "confidenceBasis": {
            "type": "string",
            "enum": [
              "completeness"
            ],
            "description": "What the confidences measure. `completeness`: how complete the data is."
          },
          "incomplete": {
            "type": "string",
            "description": "What is missing, if the agent stopped early, e.g. at its budget. Only a person can approve such a proposal."
          },
          "questions": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Question"
            }
          },
          "warnings": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "About the templates of the actions and their values, e.g. a value that the form would not show."
          },
          "context": {
            "$ref": "#/components/schemas/GateContext"
          },
          "mayContinue": {
            "type": "boolean",
            "description": "True if approved actions wait, and the caller can let them run."
          },
          "actions": {
            "type": "array",
            "description": "In the order of the proposal.",
            "items": {
              "type": "object",
              "required": [
                "proposed"
              ],
              "properties": {
                "proposed": {
                  "$ref": "#/components/schemas/ProposedAction"
                },
                "portal": {
                  "$ref": "#/components/schemas/PortalAction"
                },
                "isRequired": {
                  "type": "boolean",
                  "description": "True if the template that asks can run the action only as proposed. An approval can't exclude or edit it, and if the policy denies it, the task fails."
                },
                "verdict": {
                  "type": "string",
                  "enum": [
                    "allow",
                    "review",
                    "deny"
                  ]
                },
                "reason": {
                  "type": "object",
                  "required": [
                    "code",
                    "message"
                  ],
                  "properties": {
                    "code": {
                      "type": "string"
                    },
                    "message": {
                      "type": "string"
                    },
                    "wouldPass": {
                      "type": "string"
                    }
                  }
                },
                "before": {
                  "type": "object",
                  "description": "What an earlier attempt has to do with the action. `done`: it did the action. `unclear`: it may have done it. `same`: it did an action with the same parameters and another id. These only run again if the selection includes them. `changed`: it did the action with other parameters or another kind.",
                  "required": [
                    "attempt",
                    "kind"
                  ],
                  "properties": {
                    "attempt": {
                      "type": "integer"
                    },
                    "kind": {
                      "type": "string",
                      "enum": [
                        "done",
                        "unclear",
                        "same",
                        "changed"
                      ]
                    }
                  }
                },
                "objection": {
                  "$ref": "#/components/schemas/Objection"
                },
                "runs": {
                  "allOf": [
                    {
                      "$ref": "#/components/schemas/ProposedAction"
                    }
                  ],
                  "description": "The action as it runs after an approval, with the changes of approvers. Before an approval, as the last approver wants it. Absent if it does not run."
                }
              }
            }
          }
        }
      },
      "Proposal": {
        "type": "object",
        "description": "The content of `out/proposal.json`.",
        "required": [
          "actions"
        ],
        "properties": {
          "summary": {
            "type": "string"
          },
          "confidence": {
            "type": "number",
            "minimum": 0,
            "maximum": 1
          },
          "confidenceBasis": {
            "type": "string",
            "enum": [
              "completeness"
            ],
            "description": "What the confidences measure. `completeness`: how complete the data is."
          },
          "incomplete": {
            "type": "string",
            "description": "What is missing, if the agent stopped early, e.g. at its budget. Only a person can approve such a proposal."
          },
          "actions": {
            "type": "array",
            "maxItems": 1000,
            "items": {
              "$ref": "#/components/schemas/ProposedAction"
            }
          },
          "questions": {
            "type": "array",
            "maxItems": 20,
            "items": {
              "$ref": "#/components/schemas/Question"
            }
          }
        }
      },
      "Question": {
        "type": "object",
        "description": "A question of the agent. An approval needs an answer to each.",
        "required": [
          "id",
          "text",
          "type"
        ],
        "properties": {
          "id": {
            "type": "string"
          },
          "text": {
            "type": "string"
          },
          "type": {
            "type": "string",
            "enum": [
              "string",
              "number",
              "boolean"
            ]
          },
          "enum": {
            "type": "array",
            "description": "The possible answers. Those to a question of the type number are numbers, as texts.",
            "items": {
              "type": "string"
            }
          },
          "default": {
            "oneOf": [
              {
                "type": "string"
              },
              {
                "type": "number"
              },
              {
                "type": "boolean"
              }
            ]
          }
        }
      },
      "ProposedAction": {
        "type": "object",
        "required": [
          "id",
          "title"
        ],
        "properties": {
          "id": {
            "type": "string"
          },
          "title": {
            "type": "string"
          },
          "description": {
            "type": "string"
          },
          "kind": {
            "type": "string",
            "description": "What kind of action the agent says it is, such as the name of a tool. The executing step must choose what to run by it."
          },
          "use": {
            "type": "string",
            "description": "An action of Backstage that the portal runs, e.g. scaffolder:execute-template. The parameters are its input."
          },
          "independent": {
            "type": "boolean",
            "description": "True if it needs no other action. If the rules allow it, the portal then runs it before people decide about the others."
          },
          "parameters": {
            "type": "object",
            "additionalProperties": true,
            "description": "What the acting step gets, unchanged."
          },
          "schema": {
            "type": "object",
            "additionalProperties": true,
            "description": "A JSON Schema of the parameters. Approvers can edit those that it describes with simple keywords."
          },
          "evidence": {
            "type": "object",
            "description": "An evidence file that the acting step uses. Nobody can approve unless the file has this SHA-256.",
            "required": [
              "file",
              "sha256"
            ],
            "properties": {
              "file": {
                "type": "string"
              },
              "sha256": {
                "type": "string"
              },
              "command": {
                "type": "string",
                "description": "The command that made the file."
              },
              "prompt": {
                "type": "string",
                "description": "The prompt from which an agent made the file."
              },
              "ignoresFeedback": {
                "type": "boolean",
                "description": "True if comments can't change the file, so the page doesn't offer Send back."
              },
              "warnings": {
                "type": "array",
                "description": "What may go wrong after the approval. The gate shows each as a warning.",
                "items": {
                  "type": "string"
                }
              },
              "failedCheck": {
                "type": "object",
                "required": [
                  "message"
                ],
                "properties": {
                  "message": {
                    "type": "string"
                  },
                  "file": {
                    "type": "string",
                    "description": "The evidence file with its output."
                  }
                }
              },
              "paths": {
                "type": "object",
                "description": "If the file is a diff: paths in it that the gate collapses or flags.",
                "properties": {
                  "generated": {
                    "type": "array",
                    "items": {
                      "type": "string"
                    }
                  },
                  "outsideFolder": {
                    "type": "array",
                    "items": {
                      "type": "string"
                    }
                  },
                  "otherComponent": {
                    "type": "array",
                    "items": {
                      "type": "string"
                    }
                  }
                }
              }
            }
          },
          "confidence": {
            "type": "number",
            "minimum": 0,
            "maximum": 1
          },
          "destructive": {
            "type": "boolean"
          },
          "group": {
            "type": "string"
          }
        }
      },
      "PortalAction": {
        "type": "object",
        "description": "What the portal runs for an action with `use`. The title is that of the registry or the template, not that of the agent.",
        "required": [
          "title"
        ],
        "properties": {
          "title": {
            "type": "string"
          },
          "template": {
            "type": "string",
            "description": "Entity ref."
          },
          "result": {
            "$ref": "#/components/schemas/PortalResult"
          },
          "isEarly": {
            "type": "boolean",
            "description": "True if the rules allowed it, and the portal began it before people decided. Nobody can exclude or edit it."
          },
          "readsUser": {
            "type": "boolean",
            "description": "True if the template reads `user`. That will be the last approver, not the requester."
          },
          "otherGates": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Names of the other gates of the run that show this action. It runs once, and only if all of them approve it in the same form."
          }
        }
      },
      "Objection": {
        "type": "object",
        "description": "A person objected to the same action in this pipeline within the last 30 days, so the policy alone can't approve it. The optional fields are present only if the caller may read that run.",
        "required": [
          "kind",
          "at"
        ],
        "properties": {
          "kind": {
            "type": "string",
            "enum": [
              "rejected",
              "sentBack",
              "excluded",
              "edited"
            ]
          },
          "at": {
            "type": "string",
            "format": "date-time"
          },
          "by": {
            "type": "string"
          },
          "comment": {
            "type": "string"
          },
          "parameters": {
            "type": "object",
            "additionalProperties": true,
            "description": "With `edited`: the parameters that the person wanted instead."
          },
          "gate": {
            "$ref": "#/components/schemas/GateLink"
          }
        }
      },
      "PortalResult": {
        "type": "object",
        "description": "How far the portal is with an approved action.",
        "required": [
          "state"
        ],
        "properties": {
          "state": {
            "type": "string",
            "enum": [
              "queued",
              "running",
              "waiting",
              "done",
              "failed",
              "perhapsDone",
              "notDone"
            ],
            "description": "`waiting`: until an approver selects Continue. `notDone`: the run ended before."
          },
          "by": {
            "type": "string",
            "description": "With whose rights it runs: a user, or `policy` for the portal itself."
          },
          "message": {
            "type": "string"
          },
          "task": {
            "type": "string",
            "description": "Id of the task of a template."
          },
          "output": {
            "description": "What the action answered, if that has at most 16 KiB. Templates have none here."
          }
        }
      },
      "ApprovalRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "title",
          "actions"
        ],
        "properties": {
          "title": {
            "type": "string",
            "minLength": 1,
            "maxLength": 1024,
            "description": "What people decide about."
          },
          "description": {
            "type": "string",
            "maxLength": 4096,
            "nullable": true
          },
          "confidence": {
            "type": "number",
            "minimum": 0,
            "maximum": 1,
            "nullable": true,
            "description": "For the policy."
          },
          "actions": {
            "type": "array",
            "description": "As in a proposal.",
            "items": {
              "type": "object",
              "additionalProperties": true
            }
          },
          "questions": {
            "type": "array",
            "nullable": true,
            "description": "As in a proposal.",
            "items": {
              "type": "object",
              "additionalProperties": true
            }
          },
          "files": {
            "type": "array",
            "nullable": true,
            "maxItems": 20,
            "description": "Evidence. Proposal and files have at most 512 KiB together.",
            "items": {
              "type": "object",
              "additionalProperties": false,
              "required": [
                "name"
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128
                },
                "text": {
                  "type": "string",
                  "nullable": true
                },
                "base64": {
                  "type": "string",
                  "nullable": true
                }
              }
            }
          },
          "approvers": {
            "type": "array",
            "nullable": true,
            "maxItems": 40,
            "items": {
              "type": "string",
              "maxLength": 253
            }
          },
          "requiredApprovals": {
            "type": "integer",
            "nullable": true,
            "minimum": 1,
            "maximum": 10
          },
          "mustInclude": {
            "type": "array",
            "nullable": true,
            "maxItems": 12,
            "description": "Groups that must take part.",
            "items": {
              "type": "string",
              "maxLength": 253
            }
          },
          "mode": {
            "type": "string",
            "nullable": true,
            "enum": [
              "Manual",
              "PolicyThenManual",
              null
            ],
            "description": "Default: Manual, people always decide."
          },
          "timeout": {
            "type": "integer",
            "nullable": true,
            "minimum": 30,
            "maximum": 604800,
            "description": "Seconds that people have. Default: those of the pipeline or the portal, three days."
          },
          "webhook": {
            "type": "string",
            "nullable": true,
            "maxLength": 2048,
            "description": "Gets the answer. The config of the portal must list its origin."
          },
          "metadata": {
            "type": "object",
            "nullable": true,
            "additionalProperties": true,
            "description": "Your own data, at most 4 KiB of JSON. It comes back in answers and webhooks. The gate and the policy do not get it."
          },
          "cluster": {
            "type": "string",
            "nullable": true,
            "maxLength": 63,
            "description": "Default: agentWorkloads.approvals of the config."
          },
          "namespace": {
            "type": "string",
            "nullable": true,
            "maxLength": 63
          },
          "pipeline": {
            "type": "string",
            "nullable": true,
            "maxLength": 253
          },
          "origin": {
            "type": "object",
            "nullable": true,
            "additionalProperties": false,
            "description": "What the caller says about the template that asks. People and the policy see it.",
            "properties": {
              "template": {
                "type": "string",
                "maxLength": 512
              },
              "task": {
                "type": "string",
                "pattern": "^[-\\w]{1,64}$"
              },
              "parameters": {
                "type": "object",
                "additionalProperties": true
              },
              "requiredActions": {
                "type": "array",
                "maxItems": 1000,
                "items": {
                  "type": "string",
                  "maxLength": 128
                },
                "description": "IDs of the actions that the template's later steps can run only as proposed. An approval can't exclude or edit them."
              },
              "readsWholeOutput": {
                "type": "boolean",
                "description": "True if the template reads some actions only as part of the approval's whole output. The gate then shows a warning."
              }
            }
          }
        }
      },
      "AskedApproval": {
        "type": "object",
        "required": [
          "id",
          "url",
          "workload"
        ],
        "properties": {
          "id": {
            "type": "string"
          },
          "url": {
            "type": "string",
            "description": "The page of the gate."
          },
          "workload": {
            "type": "object",
            "required": [
              "cluster",
              "namespace",
              "name",
              "uid"
            ],
            "properties": {
              "cluster": {
                "type": "string"
              },
              "namespace": {
                "type": "string"
              },
              "name": {
                "type": "string"
              },
              "uid": {
                "type": "string"
              }
            }
          }
        }
      },
      "ApprovalReceipt": {
        "allOf": [
          {
            "$ref": "#/components/schemas/AskedApproval"
          },
          {
            "type": "object",
            "required": [
              "isNew",
              "warnings"
            ],
            "properties": {
              "isNew": {
                "type": "boolean",
                "description": "False if an earlier call with this key made the request, which may already be decided."
              },
              "warnings": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "The same as in a dry run."
              }
            }
          }
        ]
      },
      "AnsweredAction": {
        "allOf": [
          {
            "$ref": "#/components/schemas/ProposedAction"
          },
          {
            "type": "object",
            "required": [
              "isEdited"
            ],
            "properties": {
              "isEdited": {
                "type": "boolean",
                "description": "True if approvers changed its parameters."
              },
              "result": {
                "$ref": "#/components/schemas/PortalResult"
              }
            }
          }
        ]
      },
      "Approval": {
        "allOf": [
          {
            "$ref": "#/components/schemas/AskedApproval"
          },
          {
            "type": "object",
            "required": [
              "title",
              "state",
              "message",
              "mayProceed",
              "isStopped",
              "isEnded",
              "by",
              "comments",
              "actions",
              "excluded",
              "answers"
            ],
            "properties": {
              "title": {
                "type": "string"
              },
              "state": {
                "type": "string",
                "enum": [
                  "Pending",
                  "Waiting",
                  "Approved",
                  "Rejected",
                  "SentBack",
                  "Expired",
                  "Failed"
                ],
                "description": "`Pending`: it may end without anybody. `Waiting`: for people. `Failed`: it ended without a decision, or its run was stopped or failed after the approval."
              },
              "message": {
                "type": "string",
                "description": "What it waits for, or how it ended."
              },
              "mayProceed": {
                "type": "boolean",
                "description": "True if it is approved with nothing edited or excluded, was not stopped, is not held, and every action with `use` is `done`."
              },
              "isStopped": {
                "type": "boolean",
                "description": "True if somebody withdrew the request, stopped its workload, or revoked it by deleting the workload. A deletion changes nothing once Backstage has carried out all approved actions."
              },
              "isEnded": {
                "type": "boolean",
                "description": "False while people decide, while it is held, and while an action runs, also after a stop."
              },
              "isHeld": {
                "type": "boolean",
                "description": "True while an emergency stop covers a request that is undecided or approved, or the stops can't be read. After the release, it stays true while the current policy denies the approval or is unavailable. `message` says why. `state` stays as it is, `mayProceed` and `isEnded` are false, and `actions` and `answers` are empty."
              },
              "metadata": {
                "type": "object",
                "additionalProperties": true,
                "description": "As in the request."
              },
              "policyReasons": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "Why the policy denies the request, single actions or the approvers' selection. With `Waiting`, also why it didn't approve."
              },
              "excluded": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "Ids of the actions that approvers excluded from an approval or that the policy denied."
              },
              "changes": {
                "$ref": "#/components/schemas/Selection"
              },
              "deadline": {
                "type": "string",
                "format": "date-time"
              },
              "proposal": {
                "$ref": "#/components/schemas/Proposal"
              },
              "by": {
                "type": "array",
                "items": {
                  "type": "string"
                },
                "description": "Who decided: users, or `policy`."
              },
              "comment": {
                "type": "string",
                "description": "That of the outcome: of the first approver who wrote one, of who rejected, or of the policy."
              },
              "comments": {
                "type": "array",
                "items": {
                  "type": "object",
                  "required": [
                    "by",
                    "text"
                  ],
                  "properties": {
                    "by": {
                      "type": "string"
                    },
                    "text": {
                      "type": "string"
                    }
                  }
                }
              },
              "actions": {
                "type": "array",
                "description": "Only what is approved, with the changes of approvers. After a stop, only the actions with `use`, for their results.",
                "items": {
                  "$ref": "#/components/schemas/AnsweredAction"
                }
              },
              "early": {
                "type": "array",
                "description": "What the rules allowed, and the portal began before people decided. It is here in every state, also after a rejection. Don't run it again, and don't ask for it again if it is done.",
                "items": {
                  "$ref": "#/components/schemas/AnsweredAction"
                }
              },
              "answers": {
                "type": "object",
                "additionalProperties": {
                  "oneOf": [
                    {
                      "type": "string"
                    },
                    {
                      "type": "number"
                    },
                    {
                      "type": "boolean"
                    }
                  ]
                }
              },
              "webhookProblem": {
                "type": "string",
                "description": "Why the last call of the webhook failed."
              }
            }
          }
        ]
      },
      "SignedRecord": {
        "type": "object",
        "description": "A Sigstore bundle.",
        "required": [
          "mediaType",
          "verificationMaterial",
          "dsseEnvelope"
        ],
        "properties": {
          "mediaType": {
            "type": "string"
          },
          "verificationMaterial": {
            "type": "object",
            "required": [
              "publicKey"
            ],
            "properties": {
              "publicKey": {
                "type": "object",
                "required": [
                  "hint"
                ],
                "properties": {
                  "hint": {
                    "type": "string",
                    "description": "Id of the key."
                  }
                }
              }
            }
          },
          "dsseEnvelope": {
            "type": "object",
            "required": [
              "payloadType",
              "payload",
              "signatures"
            ],
            "properties": {
              "payloadType": {
                "type": "string"
              },
              "payload": {
                "type": "string",
                "description": "The statement, in Base64."
              },
              "signatures": {
                "type": "array",
                "items": {
                  "type": "object",
                  "required": [
                    "sig"
                  ],
                  "properties": {
                    "sig": {
                      "type": "string"
                    }
                  }
                }
              }
            }
          }
        }
      },
      "SigningKey": {
        "type": "object",
        "required": [
          "keyId",
          "publicKey",
          "retired"
        ],
        "properties": {
          "keyId": {
            "type": "string",
            "description": "SHA-256 of the public key in DER."
          },
          "publicKey": {
            "type": "string",
            "description": "In PEM."
          },
          "retired": {
            "type": "boolean",
            "description": "True if the portal signs no new records with it."
          }
        }
      },
      "StepResult": {
        "type": "object",
        "description": "The content of `out/result.json` of a step.",
        "required": [
          "nodeId",
          "step",
          "done"
        ],
        "properties": {
          "nodeId": {
            "type": "string"
          },
          "step": {
            "type": "string",
            "description": "Display name of the step."
          },
          "done": {
            "type": "array",
            "items": {
              "type": "object",
              "required": [
                "id",
                "ok"
              ],
              "properties": {
                "id": {
                  "type": "string",
                  "description": "Of the proposed action."
                },
                "ok": {
                  "type": "boolean"
                },
                "url": {
                  "type": "string",
                  "description": "An http or https link to what the action created, such as a pull request."
                },
                "recorded": {
                  "type": "boolean",
                  "description": "The step has only written the action down, and changed nothing."
                },
                "message": {
                  "type": "string"
                }
              }
            }
          },
          "problem": {
            "type": "string",
            "description": "Why the file is not readable."
          },
          "notification": {
            "type": "object",
            "description": "For the owner of the workload. It is only sent from a step after an approved gate.",
            "required": [
              "title"
            ],
            "properties": {
              "title": {
                "type": "string"
              },
              "text": {
                "type": "string"
              }
            }
          },
          "notificationProblem": {
            "type": "string",
            "description": "Why the notification in the file is invalid and is not sent."
          },
          "perhapsDone": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "Only of the portal itself. Ids of actions that may have run."
          }
        }
      },
      "Decision": {
        "type": "object",
        "required": [
          "id",
          "by",
          "decision",
          "at"
        ],
        "properties": {
          "id": {
            "type": "string"
          },
          "by": {
            "type": "string"
          },
          "decision": {
            "type": "string",
            "enum": [
              "approve",
              "reject",
              "sendBack",
              "withdraw",
              "claim",
              "release"
            ],
            "description": "sendBack rejects, and starts another attempt with the comment. withdraw takes back the own approval. claim says who should decide."
          },
          "selection": {
            "$ref": "#/components/schemas/Selection"
          },
          "assignee": {
            "type": "string",
            "description": "Who should decide. Only of a claim for somebody else."
          },
          "comment": {
            "type": "string"
          },
          "at": {
            "type": "string",
            "format": "date-time"
          }
        }
      },
      "DecisionRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "decision",
          "evidenceDigest"
        ],
        "properties": {
          "decision": {
            "type": "string",
            "enum": [
              "approve",
              "reject",
              "sendBack",
              "withdraw",
              "claim",
              "release"
            ],
            "description": "sendBack rejects, and starts another attempt with the comment. withdraw takes back the own approval. claim says who should decide."
          },
          "selection": {
            "$ref": "#/components/schemas/Selection"
          },
          "assignee": {
            "type": "string",
            "maxLength": 191,
            "pattern": "^user:[^/]+/[^/]+$",
            "description": "Only with claim: somebody else who should decide. They must be able to."
          },
          "comment": {
            "type": "string",
            "maxLength": 1024,
            "description": "At most 1 KiB of UTF-8."
          },
          "evidenceDigest": {
            "type": "string",
            "pattern": "^sha256:[0-9a-f]{64}$",
            "description": "The evidence the caller has seen; another digest than the gate's is a conflict."
          },
          "onPage": {
            "type": "boolean",
            "description": "True if the person decides on the page of the gate, and not in a list. The form for a team rule says how many approvals came from a list."
          }
        }
      },
      "Selection": {
        "type": "object",
        "additionalProperties": false,
        "description": "What an approver changes about the proposal, at most 8 KiB of JSON. Approvals count together only if their selections are the same. With `sendBack`, the agent gets it as a request for changes.",
        "properties": {
          "excluded": {
            "type": "array",
            "maxItems": 1000,
            "description": "Ids of proposed actions that must not run.",
            "items": {
              "type": "string",
              "minLength": 1,
              "maxLength": 128
            }
          },
          "included": {
            "type": "array",
            "maxItems": 1000,
            "description": "Ids of proposed actions that must run again. An earlier attempt did them.",
            "items": {
              "type": "string",
              "minLength": 1,
              "maxLength": 128
            }
          },
          "edited": {
            "type": "object",
            "maxProperties": 1000,
            "description": "All parameters of an edited action by its id. They fit the schema of the action.",
            "additionalProperties": {
              "type": "object",
              "additionalProperties": true
            }
          },
          "answers": {
            "type": "object",
            "maxProperties": 20,
            "description": "The answer to each question of the agent by the id of the question.",
            "additionalProperties": {
              "oneOf": [
                {
                  "type": "string",
                  "maxLength": 1024
                },
                {
                  "type": "number"
                },
                {
                  "type": "boolean"
                }
              ]
            }
          }
        }
      },
      "DecidedGate": {
        "type": "object",
        "required": [
          "cluster",
          "namespace",
          "name",
          "pipeline",
          "objective",
          "nodeId",
          "attempt",
          "outcome",
          "by",
          "at"
        ],
        "properties": {
          "cluster": {
            "type": "string"
          },
          "namespace": {
            "type": "string"
          },
          "name": {
            "type": "string"
          },
          "pipeline": {
            "type": "string"
          },
          "objective": {
            "type": "string"
          },
          "requester": {
            "type": "string"
          },
          "target": {
            "type": "string",
            "description": "Ref of the catalog entity that the run worked on."
          },
          "uid": {
            "type": "string",
            "description": "Of the workload. Absent if the portal did not record it yet."
          },
          "gateName": {
            "type": "string"
          },
          "nothingProposed": {
            "type": "boolean",
            "description": "True if the policy passed the gate because there was nothing to approve."
          },
          "nodeId": {
            "type": "string"
          },
          "attempt": {
            "type": "integer"
          },
          "outcome": {
            "type": "string",
            "enum": [
              "Approved",
              "Answered",
              "Rejected",
              "TimedOut"
            ]
          },
          "answers": {
            "type": "object",
            "additionalProperties": {
              "type": "string"
            },
            "description": "The outputs that people supplied."
          },
          "by": {
            "type": "array",
            "items": {
              "type": "string"
            }
          },
          "at": {
            "type": "string",
            "format": "date-time"
          }
        }
      },
      "GateStatistics": {
        "type": "object",
        "description": "The times are those of people's decisions.",
        "required": [
          "name",
          "gates",
          "byPolicy",
          "approved",
          "rejected",
          "expired"
        ],
        "properties": {
          "name": {
            "type": "string"
          },
          "gates": {
            "type": "integer"
          },
          "byPolicy": {
            "type": "integer",
            "description": "Ended without people."
          },
          "approved": {
            "type": "integer",
            "description": "By people."
          },
          "answered": {
            "type": "integer",
            "description": "Gates at which people supplied the outputs of a step. Absent if there is none."
          },
          "rejected": {
            "type": "integer",
            "description": "By people."
          },
          "expired": {
            "type": "integer"
          },
          "medianSeconds": {
            "type": "integer"
          },
          "p95Seconds": {
            "type": "integer"
          }
        }
      },
      "GateReport": {
        "type": "object",
        "required": [
          "all",
          "pipelines",
          "approvers",
          "rules"
        ],
        "properties": {
          "all": {
            "$ref": "#/components/schemas/GateStatistics"
          },
          "pipelines": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/GateStatistics"
            }
          },
          "approvers": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/GateStatistics"
            }
          },
          "rules": {
            "type": "array",
            "description": "By the first reason of the policy.",
            "items": {
              "$ref": "#/components/schemas/GateStatistics"
            }
          }
        }
      },
      "LongestWait": {
        "type": "object",
        "description": "The gate that waited longest for people.",
        "required": [
          "cluster",
          "namespace",
          "name",
          "uid",
          "attempt",
          "nodeId",
          "objective",
          "seconds"
        ],
        "properties": {
          "cluster": {
            "type": "string"
          },
          "namespace": {
            "type": "string"
          },
          "name": {
            "type": "string"
          },
          "uid": {
            "type": "string"
          },
          "attempt": {
            "type": "integer"
          },
          "nodeId": {
            "type": "string"
          },
          "objective": {
            "type": "string",
            "description": "The start of its first line."
          },
          "seconds": {
            "type": "integer"
          },
          "isWaiting": {
            "type": "boolean"
          }
        }
      },
      "InsightFigures": {
        "type": "object",
        "description": "An attempt counts on the day that it started, and a gate once, on the day that it ended.",
        "required": [
          "runs",
          "autoApproved",
          "rejectedByPolicy",
          "approved",
          "changed",
          "rejected",
          "expired",
          "isCostLowerBound"
        ],
        "properties": {
          "runs": {
            "type": "integer"
          },
          "failed": {
            "type": "integer",
            "description": "Runs that failed. Not those that were rejected, expired or stopped."
          },
          "autoApproved": {
            "type": "integer",
            "description": "Without the gates at which nothing was proposed."
          },
          "rejectedByPolicy": {
            "type": "integer"
          },
          "approved": {
            "type": "integer",
            "description": "By people, as proposed."
          },
          "answered": {
            "type": "integer",
            "description": "Gates at which people supplied the outputs of a step. Absent if there is none."
          },
          "changed": {
            "type": "integer",
            "description": "Approved with edited or excluded actions, or sent back."
          },
          "rejected": {
            "type": "integer",
            "description": "By people."
          },
          "expired": {
            "type": "integer"
          },
          "merged": {
            "type": "integer",
            "description": "Pull requests, on the day of their merge. Absent if there is none."
          },
          "costUsd": {
            "type": "number",
            "description": "Absent if no cost is known."
          },
          "isCostLowerBound": {
            "type": "boolean",
            "description": "True if some or all of the cost is unknown."
          },
          "medianSeconds": {
            "type": "integer",
            "description": "How long people took to decide, to within 5%."
          },
          "longestWait": {
            "$ref": "#/components/schemas/LongestWait"
          }
        }
      },
      "Insights": {
        "type": "object",
        "required": [
          "from",
          "to",
          "timeZone",
          "isCatchingUp",
          "isPartial",
          "incomplete",
          "total",
          "days",
          "pipelines",
          "pipelineCount",
          "teams",
          "teamCount"
        ],
        "properties": {
          "from": {
            "type": "string",
            "description": "The first day, e.g. 2026-12-20."
          },
          "to": {
            "type": "string",
            "description": "The last day."
          },
          "timeZone": {
            "type": "string"
          },
          "prunedBefore": {
            "type": "string",
            "description": "Present if retention has deleted days of this week. They are not in `days`."
          },
          "isCatchingUp": {
            "type": "boolean",
            "description": "True while archived attempts are still being added, e.g. after an upgrade."
          },
          "isPartial": {
            "type": "boolean",
            "description": "True if the caller's permissions use a custom rule that sums can't apply. Runs that depend on it are left out."
          },
          "unknownPullRequests": {
            "type": "integer",
            "description": "How many have an unknown state, and may be missing from `merged`."
          },
          "incomplete": {
            "type": "array",
            "description": "Clusters whose waiting gates may be missing.",
            "items": {
              "$ref": "#/components/schemas/Gap"
            }
          },
          "total": {
            "$ref": "#/components/schemas/InsightFigures"
          },
          "days": {
            "type": "array",
            "items": {
              "allOf": [
                {
                  "$ref": "#/components/schemas/InsightFigures"
                },
                {
                  "type": "object",
                  "required": [
                    "day"
                  ],
                  "properties": {
                    "day": {
                      "type": "string"
                    }
                  }
                }
              ]
            }
          },
          "pipelines": {
            "type": "array",
            "description": "The 100 with the most runs.",
            "items": {
              "allOf": [
                {
                  "$ref": "#/components/schemas/InsightFigures"
                },
                {
                  "type": "object",
                  "required": [
                    "cluster",
                    "namespace",
                    "pipeline"
                  ],
                  "properties": {
                    "cluster": {
                      "type": "string"
                    },
                    "namespace": {
                      "type": "string"
                    },
                    "pipeline": {
                      "type": "string"
                    },
                    "title": {
                      "type": "string"
                    }
                  }
                }
              ]
            }
          },
          "pipelineCount": {
            "type": "integer"
          },
          "teams": {
            "type": "array",
            "description": "The 100 owners with the most runs.",
            "items": {
              "allOf": [
                {
                  "$ref": "#/components/schemas/InsightFigures"
                },
                {
                  "type": "object",
                  "properties": {
                    "owner": {
                      "type": "string"
                    }
                  }
                }
              ]
            }
          },
          "teamCount": {
            "type": "integer"
          }
        }
      },
      "PolicyDraft": {
        "type": "object",
        "required": [
          "text",
          "tests"
        ],
        "properties": {
          "text": {
            "type": "string",
            "maxLength": 65536,
            "description": "Rego. Without text, the pipeline has no own policy."
          },
          "tests": {
            "type": "string",
            "maxLength": 65536,
            "description": "Rego with rules `test_…`."
          }
        }
      },
      "PipelinePolicy": {
        "type": "object",
        "required": [
          "text",
          "tests",
          "version",
          "mayEdit",
          "changes"
        ],
        "properties": {
          "text": {
            "type": "string"
          },
          "tests": {
            "type": "string"
          },
          "version": {
            "type": "string",
            "description": "Send it when you save."
          },
          "revision": {
            "type": "string",
            "description": "The gates that this text judged name it."
          },
          "problem": {
            "type": "string",
            "description": "Why the portal can't use the policy that the pipeline has. Nothing passes until then."
          },
          "upgradeReview": {
            "type": "object",
            "description": "Present if the policy was written for the engine of earlier releases, and OPA may decide differently. It auto-approves nothing until somebody corrects or confirms it.",
            "required": [
              "findings"
            ],
            "properties": {
              "findings": {
                "type": "array",
                "items": {
                  "type": "object",
                  "required": [
                    "message"
                  ],
                  "properties": {
                    "line": {
                      "type": "integer"
                    },
                    "message": {
                      "type": "string"
                    },
                    "isError": {
                      "type": "boolean",
                      "description": "True if OPA can't compile the policy."
                    }
                  }
                }
              }
            }
          },
          "warnings": {
            "type": "array",
            "description": "Parts of the policy that fail or have no effect, e.g. an invalid pattern or a rule that nothing reads. A trial adds the errors at the gates that it evaluates.",
            "items": {
              "type": "string"
            }
          },
          "mayEdit": {
            "type": "boolean"
          },
          "changes": {
            "type": "array",
            "description": "The last changes in the portal, the newest first.",
            "items": {
              "type": "object",
              "required": [
                "at",
                "author",
                "revision",
                "policy"
              ],
              "properties": {
                "at": {
                  "type": "string",
                  "format": "date-time"
                },
                "author": {
                  "type": "string"
                },
                "revision": {
                  "type": "string"
                },
                "policy": {
                  "type": "string"
                }
              }
            }
          },
          "leftOvers": {
            "type": "array",
            "description": "Policies of this environment whose pipeline is gone. Absent if there are none.",
            "items": {
              "type": "object",
              "required": [
                "pipeline",
                "text",
                "tests",
                "isAsked"
              ],
              "properties": {
                "pipeline": {
                  "type": "string"
                },
                "text": {
                  "type": "string",
                  "description": "Empty if the portal can't read it."
                },
                "tests": {
                  "type": "string"
                },
                "isAsked": {
                  "type": "boolean",
                  "description": "True if this pipeline waits for people until somebody says whether the policy is for it."
                }
              }
            }
          }
        }
      },
      "PolicyTrial": {
        "type": "object",
        "required": [
          "tests"
        ],
        "properties": {
          "problem": {
            "type": "string",
            "description": "What is wrong with the policy, with line and column."
          },
          "warnings": {
            "type": "array",
            "description": "Parts of the policy that fail or have no effect, e.g. an invalid pattern or a rule that nothing reads. A trial adds the errors at the gates that it evaluates.",
            "items": {
              "type": "string"
            }
          },
          "tests": {
            "type": "array",
            "items": {
              "type": "object",
              "required": [
                "name",
                "passed"
              ],
              "properties": {
                "name": {
                  "type": "string"
                },
                "passed": {
                  "type": "boolean"
                }
              }
            }
          },
          "past": {
            "$ref": "#/components/schemas/PolicyReplay"
          },
          "proposed": {
            "type": "object",
            "required": [
              "verdict",
              "actionVerdicts",
              "reasons"
            ],
            "properties": {
              "verdict": {
                "type": "string",
                "enum": [
                  "allow",
                  "deny",
                  "review"
                ]
              },
              "actionVerdicts": {
                "type": "string"
              },
              "reasons": {
                "type": "array",
                "items": {
                  "type": "object",
                  "required": [
                    "code",
                    "message"
                  ],
                  "properties": {
                    "code": {
                      "type": "string"
                    },
                    "message": {
                      "type": "string"
                    },
                    "wouldPass": {
                      "type": "string"
                    }
                  }
                }
              },
              "notes": {
                "type": "array",
                "description": "What the author of the proposal should correct, although people can approve it.",
                "items": {
                  "type": "string"
                }
              }
            }
          }
        }
      },
      "GateLink": {
        "type": "object",
        "description": "A past gate of a pipeline.",
        "required": [
          "workload",
          "attempt",
          "nodeId",
          "at"
        ],
        "properties": {
          "workload": {
            "type": "string"
          },
          "uid": {
            "type": "string",
            "description": "Of the workload."
          },
          "attempt": {
            "type": "integer"
          },
          "nodeId": {
            "type": "string"
          },
          "at": {
            "type": "string",
            "format": "date-time"
          }
        }
      },
      "DailyLimits": {
        "type": "object",
        "required": [
          "amountPerDay"
        ],
        "properties": {
          "amountPerDay": {
            "type": "array",
            "items": {
              "type": "object",
              "required": [
                "value",
                "currency"
              ],
              "properties": {
                "value": {
                  "type": "string"
                },
                "currency": {
                  "type": "string"
                }
              }
            }
          },
          "actionsPerDay": {
            "type": "integer"
          }
        }
      },
      "PipelineRules": {
        "type": "object",
        "required": [
          "rules",
          "teamRules",
          "mayEdit",
          "problems"
        ],
        "properties": {
          "mayEdit": {
            "type": "boolean"
          },
          "server": {
            "type": "string",
            "description": "The OPA server, or the name of another engine, if the portal has no text of the platform's policy."
          },
          "problems": {
            "type": "array",
            "description": "What the portal could not read.",
            "items": {
              "type": "string"
            }
          },
          "rules": {
            "type": "array",
            "items": {
              "type": "object",
              "required": [
                "source",
                "codes",
                "mayOverrule"
              ],
              "properties": {
                "source": {
                  "type": "string",
                  "enum": [
                    "platform",
                    "pipeline"
                  ]
                },
                "codes": {
                  "type": "array",
                  "description": "Of the reasons that the rule gives.",
                  "items": {
                    "type": "string"
                  }
                },
                "title": {
                  "type": "string",
                  "description": "From its METADATA."
                },
                "message": {
                  "type": "string",
                  "description": "Of its last reason, if it has given one."
                },
                "wouldPass": {
                  "type": "string"
                },
                "verdict": {
                  "type": "string",
                  "enum": [
                    "allow",
                    "review",
                    "deny"
                  ],
                  "description": "What the rule decides, if its source shows that."
                },
                "mayOverrule": {
                  "type": "boolean",
                  "description": "True if the frame lets team rules overrule it."
                }
              }
            }
          },
          "frame": {
            "description": "Up to which limits team rules may pass actions. Absent if they may pass none.",
            "allOf": [
              {
                "$ref": "#/components/schemas/DailyLimits"
              },
              {
                "type": "object",
                "required": [
                  "today"
                ],
                "properties": {
                  "today": {
                    "type": "object",
                    "description": "What was auto-approved.",
                    "required": [
                      "actions",
                      "sums"
                    ],
                    "properties": {
                      "actions": {
                        "type": "integer"
                      },
                      "sums": {
                        "type": "array",
                        "items": {
                          "type": "object",
                          "required": [
                            "value",
                            "currency"
                          ],
                          "properties": {
                            "value": {
                              "type": "string"
                            },
                            "currency": {
                              "type": "string"
                            }
                          }
                        }
                      }
                    }
                  }
                }
              }
            ]
          },
          "teamRules": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/TeamRule"
            }
          },
          "autoApprovals": {
            "type": "object",
            "description": "Everything that the pipeline auto-approves, with or without a team rule.",
            "required": [
              "today",
              "limits"
            ],
            "properties": {
              "today": {
                "type": "object",
                "description": "What was auto-approved.",
                "required": [
                  "actions",
                  "sums"
                ],
                "properties": {
                  "actions": {
                    "type": "integer"
                  },
                  "sums": {
                    "type": "array",
                    "items": {
                      "type": "object",
                      "required": [
                        "value",
                        "currency"
                      ],
                      "properties": {
                        "value": {
                          "type": "string"
                        },
                        "currency": {
                          "type": "string"
                        }
                      }
                    }
                  }
                }
              },
              "withoutAmount": {
                "type": "integer",
                "description": "How many of today's actions had neither an amount nor a cost, and are missing from the sums."
              },
              "limits": {
                "type": "array",
                "description": "The `autoApprovalLimits` of the pipeline's and the platform's policy. Each applies.",
                "items": {
                  "$ref": "#/components/schemas/DailyLimits"
                }
              }
            }
          }
        }
      },
      "TeamRule": {
        "description": "A rule in the policy of a pipeline that lets actions pass alone. The reasons that it gives have the code `rule:NAME`.",
        "allOf": [
          {
            "$ref": "#/components/schemas/DailyLimits"
          },
          {
            "type": "object",
            "required": [
              "name",
              "state",
              "people",
              "week",
              "examples",
              "gates"
            ],
            "properties": {
              "name": {
                "type": "string"
              },
              "title": {
                "type": "string"
              },
              "until": {
                "type": "string",
                "description": "Its last day, e.g. 2027-03-26."
              },
              "state": {
                "type": "string",
                "enum": [
                  "counts",
                  "ended",
                  "unknownAuthor",
                  "noFrame",
                  "paused"
                ],
                "description": "`unknownAuthor`: it counts when somebody saves the policy in the portal."
              },
              "people": {
                "type": "array",
                "description": "Who proposed, accepted or changed it. It does not pass their runs.",
                "items": {
                  "type": "string"
                }
              },
              "since": {
                "type": "string",
                "format": "date-time",
                "description": "It counts for gates that opened later."
              },
              "week": {
                "type": "object",
                "description": "What was auto-approved.",
                "required": [
                  "actions",
                  "sums"
                ],
                "properties": {
                  "actions": {
                    "type": "integer"
                  },
                  "sums": {
                    "type": "array",
                    "items": {
                      "type": "object",
                      "required": [
                        "value",
                        "currency"
                      ],
                      "properties": {
                        "value": {
                          "type": "string"
                        },
                        "currency": {
                          "type": "string"
                        }
                      }
                    }
                  }
                }
              },
              "examples": {
                "type": "array",
                "description": "Some gates that it passed in the last seven days. Only for its people, and for who may govern.",
                "items": {
                  "$ref": "#/components/schemas/GateLink"
                }
              },
              "gates": {
                "type": "array",
                "description": "The newest of the gates that it was made from. For the same people.",
                "items": {
                  "$ref": "#/components/schemas/GateLink"
                }
              },
              "needsReview": {
                "type": "boolean",
                "description": "True for a rule from an earlier version that may approve more than people did, such as a command that they mostly rejected, until somebody keeps or renews it."
              },
              "spotChecks": {
                "type": "object",
                "description": "The last 30 spot checks that people decided. Absent if the rule has no spot checks.",
                "required": [
                  "acceptedRate",
                  "gates",
                  "actions",
                  "rejected",
                  "examples"
                ],
                "properties": {
                  "acceptedRate": {
                    "type": "number",
                    "description": "The share of rejected actions that the authors accepted, from 0 to 1."
                  },
                  "gates": {
                    "type": "integer"
                  },
                  "actions": {
                    "type": "integer",
                    "description": "The rule's actions at these gates."
                  },
                  "rejected": {
                    "type": "integer",
                    "description": "How many of them people rejected, sent back, excluded or edited."
                  },
                  "examples": {
                    "type": "array",
                    "description": "The gates with rejected actions. For the same people as the rule's examples.",
                    "items": {
                      "$ref": "#/components/schemas/GateLink"
                    }
                  }
                }
              }
            }
          }
        ]
      },
      "RuleChoices": {
        "type": "object",
        "description": "What a person has changed in a rule. The backend fills in the rest.",
        "additionalProperties": false,
        "properties": {
          "free": {
            "type": "array",
            "description": "Names of the parameters that may have any value.",
            "maxItems": 100,
            "items": {
              "type": "string",
              "maxLength": 1024
            }
          },
          "combinations": {
            "type": "array",
            "description": "IDs of the combinations to approve. They change with `free`.",
            "maxItems": 100,
            "items": {
              "type": "string",
              "maxLength": 80
            }
          },
          "suggested": {
            "type": "boolean",
            "description": "Without `combinations`, selects those of the suggested rule. Otherwise the rule starts from the action's own values."
          },
          "limit": {
            "type": "number",
            "description": "The highest amount of one action."
          },
          "dailyLimit": {
            "type": "number",
            "description": "An amount, or a number of actions if they have no amount."
          }
        }
      },
      "RuleSuggestions": {
        "type": "object",
        "required": [
          "kinds"
        ],
        "properties": {
          "reason": {
            "type": "string",
            "description": "Why no rule is suggested for any kind."
          },
          "kinds": {
            "type": "array",
            "items": {
              "type": "object",
              "required": [
                "kind",
                "decided"
              ],
              "properties": {
                "kind": {
                  "type": "string"
                },
                "decided": {
                  "type": "integer",
                  "description": "How many such actions people decided."
                },
                "reason": {
                  "type": "string",
                  "description": "Why no rule is suggested. Absent if one is."
                },
                "action": {
                  "type": "object",
                  "description": "An action to preview a rule for. Only for those who may govern the pipeline.",
                  "required": [
                    "workflowUid",
                    "nodeId",
                    "actionId"
                  ],
                  "properties": {
                    "workflowUid": {
                      "type": "string"
                    },
                    "nodeId": {
                      "type": "string"
                    },
                    "actionId": {
                      "type": "string"
                    }
                  }
                }
              }
            }
          }
        }
      },
      "RuleOffer": {
        "description": "A rule that isn't saved yet, and what it would have done.",
        "allOf": [
          {
            "$ref": "#/components/schemas/DailyLimits"
          },
          {
            "type": "object",
            "required": [
              "id",
              "actionId",
              "kind",
              "kindSource",
              "approved",
              "rejected",
              "overDailyLimit",
              "fromList",
              "people",
              "sums",
              "rejections",
              "days",
              "gates",
              "spared",
              "until",
              "text",
              "mayTake",
              "parameters",
              "combinations",
              "dailyLimit"
            ],
            "properties": {
              "id": {
                "type": "string"
              },
              "actionId": {
                "type": "string",
                "description": "The action of the gate that the rule is drafted for."
              },
              "kind": {
                "type": "string",
                "description": "The template, `use` or `kind` of the actions, or their title with `#` for each number."
              },
              "kindSource": {
                "type": "string",
                "enum": [
                  "use",
                  "kind",
                  "title"
                ]
              },
              "limit": {
                "type": "object",
                "description": "For each action. Absent if they have no amount.",
                "required": [
                  "value",
                  "currency"
                ],
                "properties": {
                  "value": {
                    "type": "string"
                  },
                  "currency": {
                    "type": "string"
                  }
                }
              },
              "dailyLimit": {
                "type": "number",
                "description": "In the currency of `limit`, or else a number of actions."
              },
              "free": {
                "type": "array",
                "description": "What the rule does not limit to what people approved, e.g. `any customer`.",
                "items": {
                  "type": "string"
                }
              },
              "parameters": {
                "type": "array",
                "description": "All but the amount and its currency.",
                "items": {
                  "type": "object",
                  "required": [
                    "name",
                    "isFree"
                  ],
                  "properties": {
                    "name": {
                      "type": "string"
                    },
                    "isFree": {
                      "type": "boolean"
                    }
                  }
                }
              },
              "combinations": {
                "type": "array",
                "description": "Values that people approved together, at most 100. The rule approves only the selected ones.",
                "items": {
                  "type": "object",
                  "required": [
                    "id",
                    "values",
                    "approved",
                    "rejected",
                    "isSelected"
                  ],
                  "properties": {
                    "id": {
                      "type": "string"
                    },
                    "values": {
                      "type": "array",
                      "description": "For display, e.g. `method: \"card\"`, `quantity: 1 to 3` or `up to 20.00 EUR`. Empty if nothing needs to match.",
                      "items": {
                        "type": "string"
                      }
                    },
                    "approved": {
                      "type": "integer"
                    },
                    "rejected": {
                      "type": "integer",
                      "description": "Includes rejections of the same command with other parameters."
                    },
                    "isSelected": {
                      "type": "boolean"
                    }
                  }
                }
              },
              "problem": {
                "type": "string",
                "description": "Why the rule can't be saved with these choices. The figures of the replay are then 0."
              },
              "replaces": {
                "type": "string",
                "description": "The title of the rule that this one replaces."
              },
              "overlaps": {
                "type": "string",
                "description": "The title of another rule that approves the action already."
              },
              "isPaused": {
                "type": "boolean",
                "description": "True if the rule that it replaces is paused. The new one is too, until somebody resumes it."
              },
              "approved": {
                "type": "integer",
                "description": "Of the actions that people decided and that the rule would have approved, how many people approved."
              },
              "rejected": {
                "type": "integer",
                "description": "How many they rejected, sent back, excluded or edited."
              },
              "expectedRate": {
                "type": "number",
                "description": "The share of its actions that people would probably reject, from 0 to 1. It can be higher than in the replay, because rare values may have been lucky, or people rejected the same command with other parameters. Saving the rule accepts it. Absent if the rule would have approved nothing that people approved."
              },
              "overDailyLimit": {
                "type": "integer",
                "description": "How many of the approved and the rejected actions the daily limit would have held back."
              },
              "sums": {
                "type": "array",
                "description": "Of the approved and the rejected actions.",
                "items": {
                  "type": "object",
                  "required": [
                    "value",
                    "currency"
                  ],
                  "properties": {
                    "value": {
                      "type": "string"
                    },
                    "currency": {
                      "type": "string"
                    }
                  }
                }
              },
              "rejections": {
                "type": "array",
                "description": "The newest 20 rejected actions, if the caller may read their workloads.",
                "items": {
                  "type": "object",
                  "required": [
                    "title",
                    "gate"
                  ],
                  "properties": {
                    "title": {
                      "type": "string"
                    },
                    "amount": {
                      "type": "object",
                      "required": [
                        "value",
                        "currency"
                      ],
                      "properties": {
                        "value": {
                          "type": "string"
                        },
                        "currency": {
                          "type": "string"
                        }
                      }
                    },
                    "gate": {
                      "$ref": "#/components/schemas/GateLink"
                    }
                  }
                }
              },
              "fromList": {
                "type": "integer",
                "description": "How many of the approved actions nobody approved on the page of their gate."
              },
              "people": {
                "type": "integer",
                "description": "How many people approved them."
              },
              "days": {
                "type": "integer",
                "description": "How many days the replay covers: 90, or fewer if the pipeline is newer or has more than 2,000 gates in them."
              },
              "gates": {
                "type": "integer",
                "description": "How many gates people decided in these days."
              },
              "spared": {
                "type": "integer",
                "description": "How many of them the rule would have approved, without spot checks."
              },
              "until": {
                "type": "string",
                "description": "Its last day, unless somebody renews it."
              },
              "text": {
                "type": "string",
                "description": "The rule in Rego."
              },
              "mayTake": {
                "type": "boolean",
                "description": "True if the caller may govern the pipeline. Otherwise it becomes a request."
              }
            }
          }
        ]
      },
      "PolicyReplay": {
        "type": "object",
        "description": "What a policy would have said at past gates, together with the platform's policy.",
        "required": [
          "gates",
          "automatic",
          "verdicts",
          "changed"
        ],
        "properties": {
          "gates": {
            "type": "integer"
          },
          "automatic": {
            "type": "integer",
            "description": "How many of them passed without people."
          },
          "verdicts": {
            "type": "object",
            "required": [
              "allow",
              "review",
              "deny"
            ],
            "properties": {
              "allow": {
                "type": "object",
                "description": "Number of gates by how they ended.",
                "required": [
                  "Approved",
                  "Rejected",
                  "TimedOut"
                ],
                "properties": {
                  "Approved": {
                    "type": "integer"
                  },
                  "Rejected": {
                    "type": "integer"
                  },
                  "TimedOut": {
                    "type": "integer"
                  }
                }
              },
              "review": {
                "type": "object",
                "description": "Number of gates by how they ended.",
                "required": [
                  "Approved",
                  "Rejected",
                  "TimedOut"
                ],
                "properties": {
                  "Approved": {
                    "type": "integer"
                  },
                  "Rejected": {
                    "type": "integer"
                  },
                  "TimedOut": {
                    "type": "integer"
                  }
                }
              },
              "deny": {
                "type": "object",
                "description": "Number of gates by how they ended.",
                "required": [
                  "Approved",
                  "Rejected",
                  "TimedOut"
                ],
                "properties": {
                  "Approved": {
                    "type": "integer"
                  },
                  "Rejected": {
                    "type": "integer"
                  },
                  "TimedOut": {
                    "type": "integer"
                  }
                }
              }
            }
          },
          "waiting": {
            "type": "array",
            "description": "Why gates would still wait for people, the most frequent reason first. A gate can have several.",
            "items": {
              "type": "object",
              "required": [
                "code",
                "message",
                "source",
                "count",
                "gates"
              ],
              "properties": {
                "code": {
                  "type": "string"
                },
                "message": {
                  "type": "string",
                  "description": "The title of the rule, or else its last reason."
                },
                "source": {
                  "type": "string",
                  "enum": [
                    "platform",
                    "pipeline",
                    "portal"
                  ]
                },
                "count": {
                  "type": "integer"
                },
                "gates": {
                  "type": "array",
                  "description": "The newest of them.",
                  "items": {
                    "$ref": "#/components/schemas/GateLink"
                  }
                }
              }
            }
          },
          "changed": {
            "type": "array",
            "description": "Some gates that would end differently.",
            "items": {
              "type": "object",
              "required": [
                "workload",
                "attempt",
                "at",
                "outcome",
                "verdict"
              ],
              "properties": {
                "workload": {
                  "type": "string"
                },
                "uid": {
                  "type": "string",
                  "description": "Of the workload."
                },
                "attempt": {
                  "type": "integer"
                },
                "nodeId": {
                  "type": "string",
                  "description": "Of the gate."
                },
                "at": {
                  "type": "string"
                },
                "outcome": {
                  "type": "string",
                  "enum": [
                    "Approved",
                    "Rejected",
                    "TimedOut"
                  ]
                },
                "verdict": {
                  "type": "string",
                  "enum": [
                    "allow",
                    "deny",
                    "review"
                  ]
                },
                "reasons": {
                  "type": "array",
                  "description": "Why the policies would say so.",
                  "items": {
                    "type": "string"
                  }
                }
              }
            }
          }
        }
      },
      "LaunchRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "cluster",
          "namespace",
          "objective",
          "pipeline"
        ],
        "properties": {
          "cluster": {
            "type": "string",
            "maxLength": 63
          },
          "namespace": {
            "type": "string",
            "maxLength": 63
          },
          "name": {
            "type": "string",
            "maxLength": 52,
            "description": "Default: the pipeline's name and a suffix, which is the same for the same Idempotency-Key."
          },
          "objective": {
            "type": "string",
            "minLength": 1,
            "maxLength": 32768
          },
          "owner": {
            "type": "string",
            "maxLength": 253
          },
          "jobId": {
            "type": "string",
            "maxLength": 63
          },
          "targetUrls": {
            "type": "array",
            "maxItems": 50,
            "items": {
              "type": "string",
              "maxLength": 1024
            }
          },
          "targetBucket": {
            "type": "string",
            "maxLength": 63
          },
          "targetPrefix": {
            "type": "string",
            "maxLength": 200
          },
          "pipeline": {
            "type": "object",
            "additionalProperties": false,
            "required": [
              "name"
            ],
            "properties": {
              "name": {
                "type": "string",
                "maxLength": 253
              },
              "kind": {
                "type": "string",
                "enum": [
                  "WorkflowTemplate",
                  "ClusterWorkflowTemplate"
                ]
              }
            }
          },
          "parameters": {
            "type": "object",
            "maxProperties": 64,
            "additionalProperties": {
              "type": "string",
              "maxLength": 32768
            }
          },
          "autoApproveThreshold": {
            "type": "string"
          },
          "opaPolicy": {
            "type": "string",
            "enum": [
              "strict",
              "permissive"
            ]
          },
          "approval": {
            "$ref": "#/components/schemas/ApprovalRules"
          },
          "timeouts": {
            "type": "object",
            "additionalProperties": false,
            "properties": {
              "execution": {
                "type": "integer",
                "minimum": 30,
                "maximum": 86400
              },
              "suspendGate": {
                "type": "integer",
                "minimum": 30,
                "maximum": 604800
              }
            }
          }
        }
      },
      "BatchRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "launch",
          "targets"
        ],
        "properties": {
          "launch": {
            "allOf": [
              {
                "$ref": "#/components/schemas/LaunchRequest"
              }
            ],
            "description": "What to launch for each target, without `name`, `jobId` and the target parameter of the pipeline."
          },
          "targets": {
            "type": "array",
            "minItems": 1,
            "maxItems": 200,
            "description": "Entity refs.",
            "items": {
              "type": "string",
              "maxLength": 253
            }
          },
          "copiedFrom": {
            "type": "string",
            "maxLength": 64,
            "description": "ID of the batch that this one corrects. The caller must have created it, or may run its targets again. The steps of both get the same `batch` in request.json. Launching a target stops its unfinished runs in the earlier batches, if the caller may stop them."
          },
          "tryFirst": {
            "type": "boolean",
            "description": "Launches only the first target. The action `launch` launches the rest."
          }
        }
      },
      "BatchSummary": {
        "type": "object",
        "required": [
          "id",
          "objective",
          "createdBy",
          "createdAt",
          "targetCount"
        ],
        "properties": {
          "id": {
            "type": "string"
          },
          "objective": {
            "type": "string",
            "description": "Its first 200 characters at most."
          },
          "createdBy": {
            "type": "string"
          },
          "createdAt": {
            "type": "string",
            "format": "date-time"
          },
          "targetCount": {
            "type": "integer"
          }
        }
      },
      "BatchPage": {
        "type": "object",
        "required": [
          "items"
        ],
        "properties": {
          "items": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/BatchSummary"
            }
          },
          "nextCursor": {
            "type": "string",
            "description": "Absent on the last page."
          }
        }
      },
      "Batch": {
        "allOf": [
          {
            "$ref": "#/components/schemas/BatchSummary"
          },
          {
            "type": "object",
            "required": [
              "launch",
              "targets",
              "canControl"
            ],
            "properties": {
              "launch": {
                "$ref": "#/components/schemas/LaunchRequest"
              },
              "targets": {
                "type": "array",
                "items": {
                  "$ref": "#/components/schemas/BatchTarget"
                }
              },
              "canControl": {
                "type": "boolean",
                "description": "True if the caller created it, or has the permission to run some of its targets again."
              },
              "isPartial": {
                "type": "boolean",
                "description": "True if it has other targets, which the caller may not read."
              }
            }
          }
        ]
      },
      "BatchTarget": {
        "type": "object",
        "required": [
          "entityRef",
          "state"
        ],
        "properties": {
          "entityRef": {
            "type": "string"
          },
          "state": {
            "type": "string",
            "description": "Refused: the launch was refused. Unknown: its workload can't be read now.",
            "enum": [
              "NotLaunched",
              "Refused",
              "Queued",
              "Running",
              "Waiting",
              "NothingToChange",
              "Rejected",
              "Expired",
              "Stopped",
              "Failed",
              "Done",
              "Unknown"
            ]
          },
          "message": {
            "type": "string",
            "description": "Why it is in this state, or what its last step reported."
          },
          "workload": {
            "type": "string",
            "description": "Name of its workload, in the cluster and namespace of `launch`."
          },
          "waitingFor": {
            "type": "array",
            "description": "Refs of the approvers.",
            "items": {
              "type": "string"
            }
          },
          "canDecide": {
            "type": "boolean",
            "description": "True if it waits for the caller."
          },
          "url": {
            "type": "string",
            "description": "The link that its last step reported, such as a pull request."
          },
          "pullRequest": {
            "$ref": "#/components/schemas/PullRequest"
          },
          "failedCheck": {
            "type": "string",
            "description": "How the check of its latest proposal failed."
          },
          "continuedIn": {
            "type": "string",
            "description": "ID of the copy of the batch that has taken it over."
          },
          "canRun": {
            "type": "boolean",
            "description": "True if the caller can launch it, or run it again."
          },
          "canStop": {
            "type": "boolean"
          },
          "canRemind": {
            "type": "boolean"
          }
        }
      },
      "PullRequest": {
        "type": "object",
        "required": [
          "url",
          "number",
          "state",
          "openedAt"
        ],
        "properties": {
          "url": {
            "type": "string"
          },
          "number": {
            "type": "integer"
          },
          "state": {
            "type": "string",
            "description": "`conflicting` and `failing` (its checks) are open too.",
            "enum": [
              "open",
              "conflicting",
              "failing",
              "merged",
              "closed",
              "unknown"
            ]
          },
          "problem": {
            "type": "string",
            "description": "Why the state is unknown, incomplete or outdated."
          },
          "openedAt": {
            "type": "string",
            "format": "date-time"
          },
          "endedAt": {
            "type": "string",
            "format": "date-time",
            "description": "When it was merged or closed."
          },
          "checkedAt": {
            "type": "string",
            "format": "date-time",
            "description": "When the Git server last reported its state."
          },
          "ci": {
            "type": "string",
            "description": "The CI result of an open pull request. `notFailing` includes running checks, and having none.",
            "enum": [
              "failing",
              "notFailing",
              "unread"
            ]
          },
          "ciCheckedAt": {
            "type": "string",
            "format": "date-time",
            "description": "When all of its checks were last read."
          },
          "isBehind": {
            "type": "boolean",
            "description": "True if it must be updated from its base branch before it can be merged."
          },
          "isOutdated": {
            "type": "boolean",
            "description": "True if the last poll failed or the next is overdue. `state` is then the last known one, from `checkedAt`."
          },
          "isRefreshing": {
            "type": "boolean",
            "description": "True while a requested refresh is waiting."
          }
        }
      },
      "TargetPullRequest": {
        "allOf": [
          {
            "$ref": "#/components/schemas/PullRequest"
          },
          {
            "type": "object",
            "required": [
              "objective"
            ],
            "properties": {
              "objective": {
                "type": "string",
                "description": "Of the last run that changed it. Its first 200 characters at most."
              }
            }
          }
        ]
      },
      "EmergencyStopScope": {
        "type": "object",
        "additionalProperties": false,
        "description": "Empty: everything. With `cluster` and `namespace`: one environment. With `pipeline` too: one of its pipelines.",
        "properties": {
          "cluster": {
            "type": "string",
            "maxLength": 63
          },
          "namespace": {
            "type": "string",
            "maxLength": 63
          },
          "pipeline": {
            "type": "string",
            "maxLength": 253
          }
        }
      },
      "EmergencyStopRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "scope",
          "reason"
        ],
        "properties": {
          "scope": {
            "$ref": "#/components/schemas/EmergencyStopScope"
          },
          "reason": {
            "type": "string",
            "minLength": 1,
            "maxLength": 500
          }
        }
      },
      "EmergencyStop": {
        "type": "object",
        "required": [
          "id",
          "scope",
          "reason",
          "by",
          "at",
          "state",
          "notStopped",
          "canRelease"
        ],
        "properties": {
          "id": {
            "type": "string"
          },
          "scope": {
            "$ref": "#/components/schemas/EmergencyStopScope"
          },
          "reason": {
            "type": "string"
          },
          "by": {
            "type": "string"
          },
          "at": {
            "type": "string",
            "format": "date-time"
          },
          "state": {
            "type": "string",
            "description": "Draining: pods or runs in its scope have not ended yet, or that is unknown.",
            "enum": [
              "Draining",
              "Stopped",
              "Released"
            ]
          },
          "remainingPods": {
            "type": "integer",
            "description": "Absent if unknown."
          },
          "notStopped": {
            "type": "array",
            "description": "What it could not stop, such as a scaffolder task or a cluster that did not answer.",
            "items": {
              "type": "object",
              "required": [
                "message"
              ],
              "properties": {
                "message": {
                  "type": "string"
                },
                "taskId": {
                  "type": "string"
                }
              }
            }
          },
          "releasedBy": {
            "type": "string"
          },
          "releasedAt": {
            "type": "string",
            "format": "date-time"
          },
          "canRelease": {
            "type": "boolean"
          }
        }
      },
      "HeldApprovalPage": {
        "type": "object",
        "required": [
          "items",
          "counts"
        ],
        "properties": {
          "items": {
            "type": "array",
            "items": {
              "type": "object",
              "required": [
                "id",
                "workload",
                "title",
                "pipeline",
                "approvedBy"
              ],
              "properties": {
                "id": {
                  "type": "string",
                  "description": "The ID of the request."
                },
                "workload": {
                  "type": "object",
                  "description": "The request's workload.",
                  "required": [
                    "cluster",
                    "namespace",
                    "name",
                    "uid"
                  ],
                  "properties": {
                    "cluster": {
                      "type": "string"
                    },
                    "namespace": {
                      "type": "string"
                    },
                    "name": {
                      "type": "string"
                    },
                    "uid": {
                      "type": "string"
                    }
                  }
                },
                "title": {
                  "type": "string",
                  "description": "The title of the request."
                },
                "pipeline": {
                  "type": "string",
                  "description": "The name of its pipeline."
                },
                "requester": {
                  "type": "string",
                  "description": "The entity ref of the user who asked. Absent for a service."
                },
                "approvedBy": {
                  "type": "array",
                  "items": {
                    "type": "string"
                  },
                  "description": "Entity refs of users, or `policy`."
                },
                "approvedAt": {
                  "type": "string",
                  "format": "date-time",
                  "description": "When the gate was approved."
                }
              }
            }
          },
          "nextCursor": {
            "type": "string",
            "description": "Absent on the last page."
          },
          "counts": {
            "type": "object",
            "description": "How many approvals the stop holds. For callers who may release it, this includes those that they may not read.",
            "required": [
              "notReceived",
              "received"
            ],
            "properties": {
              "notReceived": {
                "type": "integer",
                "description": "Approvals that no client has received yet."
              },
              "received": {
                "type": "integer",
                "description": "Approvals that a client has received, and may have used."
              }
            }
          }
        }
      },
      "RevocationRequest": {
        "type": "object",
        "additionalProperties": false,
        "properties": {
          "ids": {
            "type": "array",
            "maxItems": 1000,
            "items": {
              "type": "string",
              "maxLength": 64
            },
            "description": "The IDs of the requests to revoke, whether a client has received them or not."
          },
          "allNotReceived": {
            "type": "boolean",
            "description": "Revokes every held approval that no client has received."
          }
        }
      },
      "RevocationResult": {
        "type": "object",
        "required": [
          "revoked",
          "notHeld"
        ],
        "properties": {
          "revoked": {
            "type": "integer",
            "description": "How many approvals this call revoked."
          },
          "notHeld": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "The given IDs that the stop doesn't hold, for example because they were already revoked."
          }
        }
      },
      "EmergencyStopList": {
        "type": "object",
        "required": [
          "items",
          "problems",
          "canStop"
        ],
        "properties": {
          "items": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/EmergencyStop"
            }
          },
          "problems": {
            "type": "array",
            "description": "Clusters whose stops can't be read. Nothing starts there.",
            "items": {
              "type": "string"
            }
          },
          "canStop": {
            "type": "boolean",
            "description": "True if the caller may stop something."
          }
        }
      },
      "ModelUsage": {
        "type": "object",
        "description": "What the steps of an attempt reported about their model calls.",
        "required": [
          "calls",
          "inputTokens",
          "outputTokens",
          "isLowerBound"
        ],
        "properties": {
          "calls": {
            "type": "integer"
          },
          "inputTokens": {
            "type": "integer"
          },
          "outputTokens": {
            "type": "integer"
          },
          "costUsd": {
            "type": "number",
            "description": "Absent if no call has a known price."
          },
          "isLowerBound": {
            "type": "boolean",
            "description": "True if the real figures may be higher: a step was killed, its file can't be read, or some calls have no price."
          },
          "limitReached": {
            "type": "boolean",
            "description": "True if a step stopped calling the model because of the run's budget."
          },
          "problem": {
            "type": "string",
            "description": "Why the figures are a lower bound."
          }
        }
      },
      "ScheduleTiming": {
        "type": "object",
        "additionalProperties": false,
        "description": "When a schedule launches workloads. The fields are those of the resource AgentWorkloadSchedule.",
        "required": [
          "schedule"
        ],
        "properties": {
          "schedule": {
            "type": "string",
            "minLength": 1,
            "maxLength": 100,
            "description": "Cron expression with five fields, or a word like `@daily`."
          },
          "timeZone": {
            "type": "string",
            "minLength": 1,
            "maxLength": 64,
            "description": "IANA name. Default: Etc/UTC."
          },
          "concurrencyPolicy": {
            "type": "string",
            "enum": [
              "Allow",
              "Forbid",
              "Replace"
            ],
            "description": "Default: Allow."
          },
          "startingDeadlineSeconds": {
            "type": "integer",
            "minimum": 10,
            "maximum": 31536000
          },
          "suspend": {
            "type": "boolean"
          },
          "successfulWorkloadsHistoryLimit": {
            "type": "integer",
            "minimum": 0,
            "maximum": 100
          },
          "failedWorkloadsHistoryLimit": {
            "type": "integer",
            "minimum": 0,
            "maximum": 100
          }
        }
      },
      "ScheduleRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "launch",
          "timing"
        ],
        "properties": {
          "launch": {
            "allOf": [
              {
                "$ref": "#/components/schemas/LaunchRequest"
              }
            ],
            "description": "What each time launches. `name` is the name of the schedule. Default: made from the pipeline's name."
          },
          "timing": {
            "$ref": "#/components/schemas/ScheduleTiming"
          }
        }
      },
      "ScheduleChange": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "generation",
          "timing"
        ],
        "properties": {
          "generation": {
            "type": "integer",
            "minimum": 1,
            "description": "Of the schedule that the caller saw. Another one is a conflict."
          },
          "timing": {
            "$ref": "#/components/schemas/ScheduleTiming"
          },
          "launch": {
            "allOf": [
              {
                "$ref": "#/components/schemas/LaunchRequest"
              }
            ],
            "description": "What each time launches from now on. `name` does nothing. Default: as before."
          }
        }
      },
      "ScheduleRunRequest": {
        "type": "object",
        "additionalProperties": false,
        "required": [
          "generation"
        ],
        "properties": {
          "generation": {
            "type": "integer",
            "minimum": 1,
            "description": "Of the schedule that the caller saw. Another one is a conflict."
          }
        }
      },
      "SchedulePage": {
        "type": "object",
        "required": [
          "items",
          "total"
        ],
        "properties": {
          "items": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Schedule"
            }
          },
          "incomplete": {
            "type": "array",
            "description": "Where schedules may be missing here, and why. Absent if none are.",
            "items": {
              "$ref": "#/components/schemas/Gap"
            }
          },
          "nextCursor": {
            "type": "string",
            "description": "Absent on the last page."
          },
          "total": {
            "type": "integer"
          }
        }
      },
      "Schedule": {
        "type": "object",
        "required": [
          "cluster",
          "namespace",
          "name",
          "uid",
          "generation",
          "createdAt",
          "objective",
          "pipeline",
          "timing",
          "nextRuns",
          "running",
          "refusals"
        ],
        "properties": {
          "cluster": {
            "type": "string"
          },
          "namespace": {
            "type": "string"
          },
          "name": {
            "type": "string"
          },
          "uid": {
            "type": "string"
          },
          "generation": {
            "type": "integer"
          },
          "createdAt": {
            "type": "string",
            "format": "date-time"
          },
          "objective": {
            "type": "string",
            "description": "Whole in the detail of one schedule; lists have its first 200 characters at most, with \"…\" at the end of a cut one."
          },
          "owner": {
            "type": "string"
          },
          "spec": {
            "type": "object",
            "additionalProperties": true,
            "description": "The spec of its workloads. Only in the detail of one schedule."
          },
          "manifest": {
            "type": "string",
            "description": "The spec of its workloads as YAML. Only in the detail of one schedule. Whoever changes the schedule becomes the requester of all this."
          },
          "requester": {
            "type": "string",
            "description": "Who last changed it in the portal. Absent after any other change: then its workloads have no requester."
          },
          "pipeline": {
            "type": "object",
            "required": [
              "name",
              "kind"
            ],
            "properties": {
              "name": {
                "type": "string"
              },
              "kind": {
                "type": "string",
                "enum": [
                  "WorkflowTemplate",
                  "ClusterWorkflowTemplate"
                ]
              },
              "title": {
                "type": "string"
              }
            }
          },
          "timing": {
            "$ref": "#/components/schemas/ScheduleTiming"
          },
          "nextRuns": {
            "type": "array",
            "description": "The next times, at most five. Empty while it is suspended.",
            "items": {
              "type": "string",
              "format": "date-time"
            }
          },
          "lastRun": {
            "type": "object",
            "description": "The newest workload that is still in the cluster.",
            "required": [
              "name",
              "state",
              "createdAt"
            ],
            "properties": {
              "name": {
                "type": "string"
              },
              "state": {
                "$ref": "#/components/schemas/WorkloadState"
              },
              "standing": {
                "$ref": "#/components/schemas/Standing"
              },
              "createdAt": {
                "type": "string",
                "format": "date-time"
              }
            }
          },
          "running": {
            "type": "integer",
            "description": "How many of its workloads have not ended."
          },
          "problem": {
            "type": "string",
            "description": "Why it launched nothing last time, or can launch nothing."
          },
          "refusals": {
            "type": "object",
            "description": "Why the caller can't do something now. The rest is possible.",
            "properties": {
              "change": {
                "type": "string"
              },
              "delete": {
                "type": "string"
              },
              "run": {
                "type": "string"
              }
            }
          }
        }
      },
      "LaunchPreview": {
        "type": "object",
        "required": [
          "name",
          "manifest",
          "terms",
          "problems",
          "warnings"
        ],
        "properties": {
          "name": {
            "type": "string",
            "description": "Name of the workload."
          },
          "manifest": {
            "type": "string",
            "description": "The AgentWorkload as YAML."
          },
          "terms": {
            "$ref": "#/components/schemas/GateTerms"
          },
          "problems": {
            "type": "array",
            "description": "Why the launch would fail; empty when it would not.",
            "items": {
              "type": "object",
              "required": [
                "message"
              ],
              "properties": {
                "field": {
                  "type": "string"
                },
                "message": {
                  "type": "string"
                }
              }
            }
          },
          "warnings": {
            "type": "array",
            "items": {
              "type": "string"
            },
            "description": "What may keep its gates from being approved."
          }
        }
      },
      "Node": {
        "type": "object",
        "required": [
          "id",
          "name",
          "displayName",
          "type",
          "phase",
          "children"
        ],
        "properties": {
          "id": {
            "type": "string",
            "description": "Argo's node id, or `planned:<task>` for a task without a node."
          },
          "name": {
            "type": "string"
          },
          "displayName": {
            "type": "string"
          },
          "title": {
            "type": "string",
            "description": "What pages call the step, from the annotation `agent-workloads.io/title` of its template. Policies use `displayName`."
          },
          "type": {
            "type": "string",
            "description": "Argo's node type: Pod, Suspend, DAG, Steps, StepGroup, TaskGroup, Retry, Skipped…"
          },
          "phase": {
            "type": "string",
            "enum": [
              "NotStarted",
              "Pending",
              "Running",
              "Waiting",
              "Succeeded",
              "Skipped",
              "Failed",
              "Error",
              "Omitted"
            ]
          },
          "message": {
            "type": "string"
          },
          "templateName": {
            "type": "string"
          },
          "startedAt": {
            "type": "string",
            "format": "date-time"
          },
          "finishedAt": {
            "type": "string",
            "format": "date-time"
          },
          "children": {
            "type": "array",
            "items": {
              "type": "string"
            }
          },
          "inputs": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Parameter"
            }
          },
          "outputs": {
            "type": "array",
            "items": {
              "$ref": "#/components/schemas/Parameter"
            }
          },
          "blocked": {
            "$ref": "#/components/schemas/Blocked"
          },
          "suspend": {
            "$ref": "#/components/schemas/SuspendDetails"
          },
          "exitCode": {
            "type": "string"
          },
          "attempts": {
            "type": "integer",
            "description": "How often the step was tried."
          },
          "tries": {
            "type": "array",
            "description": "The tries of a step that Argo may retry, oldest first.",
            "items": {
              "$ref": "#/components/schemas/Try"
            }
          }
        }
      },
      "Try": {
        "type": "object",
        "required": [
          "id",
          "phase"
        ],
        "properties": {
          "id": {
            "type": "string",
            "description": "Argo's node id."
          },
          "phase": {
            "type": "string",
            "enum": [
              "Pending",
              "Running",
              "Succeeded",
              "Skipped",
              "Failed",
              "Error",
              "Omitted"
            ]
          },
          "startedAt": {
            "type": "string",
            "format": "date-time"
          },
          "finishedAt": {
            "type": "string",
            "format": "date-time"
          },
          "message": {
            "type": "string",
            "description": "Why the try failed, in plain words."
          }
        }
      },
      "Blocked": {
        "type": "object",
        "description": "Why a step can't start.",
        "required": [
          "message"
        ],
        "properties": {
          "message": {
            "type": "string",
            "description": "In plain words, e.g. \"The image ghcr.io/acme/agent:2 does not exist, or the cluster may not read it\"."
          },
          "suggestion": {
            "type": "string",
            "description": "What to do."
          }
        }
      },
      "RunEvent": {
        "type": "object",
        "required": [
          "at",
          "count",
          "severity",
          "about",
          "message"
        ],
        "properties": {
          "at": {
            "type": "string",
            "format": "date-time",
            "description": "When it happened last."
          },
          "count": {
            "type": "integer",
            "description": "How often it happened."
          },
          "severity": {
            "type": "string",
            "enum": [
              "Normal",
              "Warning"
            ]
          },
          "about": {
            "type": "object",
            "required": [
              "kind",
              "name"
            ],
            "properties": {
              "kind": {
                "type": "string",
                "description": "E.g. Pod or Workflow."
              },
              "name": {
                "type": "string"
              },
              "step": {
                "type": "string",
                "description": "Display name of the step."
              },
              "nodeId": {
                "type": "string"
              }
            }
          },
          "message": {
            "type": "string",
            "description": "In plain words where the portal knows the event."
          },
          "original": {
            "type": "string",
            "description": "Reason and message as Kubernetes reported them, if `message` differs."
          }
        }
      },
      "Parameter": {
        "type": "object",
        "required": [
          "name"
        ],
        "properties": {
          "name": {
            "type": "string"
          },
          "value": {
            "type": "string"
          }
        }
      },
      "Attempt": {
        "type": "object",
        "required": [
          "attempt",
          "phase",
          "state",
          "nodes",
          "archived"
        ],
        "properties": {
          "attempt": {
            "type": "integer"
          },
          "phase": {
            "$ref": "#/components/schemas/Phase"
          },
          "state": {
            "$ref": "#/components/schemas/WorkloadState"
          },
          "standing": {
            "$ref": "#/components/schemas/Standing"
          },
          "workflowName": {
            "type": "string"
          },
          "workflowUid": {
            "type": "string"
          },
          "startedAt": {
            "type": "string",
            "format": "date-time"
          },
          "finishedAt": {
            "type": "string",
            "format": "date-time"
          },
          "message": {
            "type": "string"
          },
          "archived": {
            "type": "boolean"
          },
          "nodes": {
            "type": "array",
            "description": "Steps and gates only (groups are folded away); `children` are the steps and gates that come next.",
            "items": {
              "$ref": "#/components/schemas/Node"
            }
          }
        }
      },
      "Artifact": {
        "type": "object",
        "required": [
          "nodeId",
          "step",
          "artifact",
          "contentType",
          "view"
        ],
        "properties": {
          "nodeId": {
            "type": "string"
          },
          "step": {
            "type": "string",
            "description": "Display name of the step."
          },
          "artifact": {
            "type": "string",
            "description": "The output artifact's name."
          },
          "file": {
            "type": "string",
            "description": "The file inside a directory artifact."
          },
          "contentType": {
            "type": "string"
          },
          "view": {
            "type": "string",
            "enum": [
              "image",
              "markdown",
              "json",
              "csv",
              "diff",
              "html",
              "text",
              "download"
            ]
          },
          "bytes": {
            "type": "integer"
          },
          "sha256": {
            "type": "string",
            "description": "Only if the step recorded it."
          },
          "title": {
            "type": "string",
            "description": "What it shows, e.g. the URL of a screenshot."
          },
          "problem": {
            "type": "string",
            "description": "Why nobody can read it here."
          },
          "argoUrl": {
            "type": "string",
            "description": "Where Argo's UI has a file that the backend may not read."
          }
        }
      }
    }
  }
} as const;
