// Generated from crds/ by `npm run generate`. Do not edit.
/* eslint-disable */
export const CRD_SCHEMAS = {
  "AgentWorkload": {
    "properties": {
      "spec": {
        "properties": {
          "objective": {
            "maxLength": 32768
          },
          "owner": {
            "maxLength": 191
          },
          "jobId": {
            "maxLength": 63
          },
          "targetUrls": {
            "items": {
              "maxLength": 1024
            },
            "maxItems": 50
          },
          "targetBucket": {
            "maxLength": 63
          },
          "targetPrefix": {
            "maxLength": 200
          },
          "orchestration": {
            "properties": {
              "type": {
                "enum": [
                  "argo"
                ]
              },
              "workflowTemplateRef": {
                "properties": {
                  "name": {
                    "maxLength": 253
                  },
                  "kind": {
                    "enum": [
                      "WorkflowTemplate",
                      "ClusterWorkflowTemplate"
                    ]
                  }
                }
              },
              "workflowRef": {
                "properties": {
                  "name": {
                    "maxLength": 253
                  },
                  "uid": {
                    "maxLength": 64
                  },
                  "creator": {
                    "maxLength": 63
                  }
                }
              },
              "parameters": {
                "additionalProperties": {
                  "maxLength": 32768
                },
                "maxProperties": 64
              }
            }
          },
          "autoApproveThreshold": {
            "maxLength": 4
          },
          "opaPolicy": {
            "enum": [
              "strict",
              "permissive"
            ]
          },
          "approval": {
            "properties": {
              "mode": {
                "enum": [
                  "Policy",
                  "PolicyThenManual",
                  "Manual"
                ]
              },
              "approvers": {
                "items": {
                  "maxLength": 191
                },
                "maxItems": 16
              },
              "requiredApprovals": {
                "maximum": 10
              },
              "mustInclude": {
                "items": {
                  "maxLength": 191
                },
                "maxItems": 4
              },
              "allowSelfApproval": {},
              "onTimeout": {
                "enum": [
                  "Reject",
                  "Hold",
                  "Escalate"
                ]
              },
              "escalateTo": {
                "items": {
                  "maxLength": 191
                },
                "maxItems": 16
              }
            }
          },
          "timeouts": {
            "properties": {
              "execution": {
                "maximum": 86400
              },
              "suspendGate": {
                "maximum": 604800
              }
            }
          },
          "resources": {
            "properties": {
              "requests": {
                "properties": {
                  "cpu": {
                    "maxLength": 16
                  },
                  "memory": {
                    "maxLength": 16
                  }
                }
              },
              "limits": {
                "properties": {
                  "cpu": {
                    "maxLength": 16
                  },
                  "memory": {
                    "maxLength": 16
                  }
                }
              }
            }
          },
          "attempt": {
            "maximum": 1000
          },
          "shutdown": {
            "enum": [
              "Stop",
              "Terminate"
            ]
          }
        }
      },
      "status": {
        "properties": {
          "observedGeneration": {},
          "phase": {
            "enum": [
              "Pending",
              "Running",
              "Suspended",
              "Completed",
              "Failed"
            ]
          },
          "state": {
            "maxLength": 32
          },
          "message": {
            "maxLength": 1024
          },
          "attempt": {
            "maximum": 1001
          },
          "argoPhase": {
            "enum": [
              "Pending",
              "Running",
              "Suspended",
              "Succeeded",
              "Failed",
              "Error"
            ]
          },
          "progress": {
            "maxLength": 16
          },
          "startedAt": {},
          "finishedAt": {},
          "causeKind": {
            "maxLength": 64
          },
          "messageKinds": {
            "items": {
              "properties": {
                "digest": {
                  "maxLength": 16
                },
                "kind": {
                  "enum": [
                    "Plain",
                    "Value",
                    "Log"
                  ]
                },
                "unquoted": {
                  "maxLength": 300
                }
              }
            },
            "maxItems": 3
          },
          "conditions": {
            "items": {
              "properties": {
                "type": {
                  "enum": [
                    "Accepted",
                    "WorkflowCreated",
                    "Approved",
                    "Succeeded",
                    "GateTampered",
                    "EvidenceChanged",
                    "ResultDiffers"
                  ]
                },
                "status": {
                  "enum": [
                    "True",
                    "False",
                    "Unknown"
                  ]
                },
                "reason": {
                  "maxLength": 128
                },
                "message": {
                  "maxLength": 1024
                },
                "lastTransitionTime": {},
                "observedGeneration": {}
              }
            },
            "maxItems": 8
          },
          "runRequests": {
            "items": {
              "properties": {
                "id": {
                  "maxLength": 64
                },
                "attempt": {
                  "maximum": 1001
                },
                "feedback": {
                  "maxLength": 8192
                },
                "round": {
                  "maximum": 5
                },
                "changes": {
                  "properties": {
                    "objective": {
                      "maxLength": 32768
                    },
                    "targetUrls": {
                      "items": {
                        "maxLength": 1024
                      },
                      "maxItems": 50
                    },
                    "parameters": {
                      "additionalProperties": {
                        "maxLength": 32768
                      },
                      "maxProperties": 64
                    }
                  }
                },
                "specDigest": {
                  "maxLength": 80
                },
                "by": {
                  "maxLength": 191
                },
                "at": {},
                "mac": {
                  "maxLength": 64
                }
              }
            },
            "maxItems": 2
          },
          "retriedBy": {
            "properties": {
              "labels": {
                "items": {
                  "maxLength": 63
                },
                "maxItems": 3
              },
              "users": {
                "items": {
                  "maxLength": 256
                },
                "maxItems": 20
              }
            }
          },
          "stopRequest": {
            "properties": {
              "attempt": {
                "maximum": 1001
              },
              "strategy": {
                "enum": [
                  "Stop",
                  "Terminate"
                ]
              },
              "by": {
                "maxLength": 191
              },
              "at": {},
              "mac": {
                "maxLength": 64
              }
            }
          },
          "nextWorkflow": {
            "properties": {
              "name": {
                "maxLength": 63
              },
              "mac": {
                "maxLength": 64
              }
            }
          },
          "argoWorkflow": {
            "properties": {
              "name": {
                "maxLength": 253
              },
              "namespace": {
                "maxLength": 63
              },
              "uid": {
                "maxLength": 64
              },
              "createdAt": {}
            }
          },
          "nodes": {
            "additionalProperties": {},
            "maxProperties": 16
          },
          "workflowArtifacts": {
            "additionalProperties": {
              "maxLength": 512
            },
            "maxProperties": 32
          },
          "gates": {
            "items": {
              "properties": {
                "name": {
                  "maxLength": 253
                },
                "nodeId": {
                  "maxLength": 253
                },
                "workflowUid": {
                  "maxLength": 64
                },
                "attempt": {
                  "maximum": 1001
                },
                "state": {
                  "enum": [
                    "Waiting",
                    "Approved",
                    "Answered",
                    "Rejected",
                    "TimedOut",
                    "Bypassed",
                    "Cancelled"
                  ]
                },
                "reason": {
                  "maxLength": 512
                },
                "openedAt": {},
                "deadline": {},
                "resolvedAt": {},
                "evidenceDigest": {
                  "maxLength": 80
                },
                "proposalDigest": {
                  "maxLength": 80
                },
                "doneBefore": {
                  "maxLength": 1000
                },
                "nothingFound": {
                  "properties": {
                    "summary": {
                      "maxLength": 512
                    },
                    "mac": {
                      "maxLength": 64
                    }
                  }
                },
                "problem": {
                  "maxLength": 512
                },
                "evidenceChanged": {},
                "pipelineDigest": {
                  "maxLength": 80
                },
                "mac": {
                  "maxLength": 64
                },
                "terms": {
                  "properties": {
                    "mode": {
                      "enum": [
                        "Policy",
                        "PolicyThenManual",
                        "Manual"
                      ]
                    },
                    "approvers": {
                      "items": {
                        "maxLength": 191
                      },
                      "maxItems": 24
                    },
                    "requiredApprovals": {
                      "maximum": 10
                    },
                    "mustInclude": {
                      "items": {
                        "maxLength": 191
                      },
                      "maxItems": 8
                    },
                    "rules": {
                      "items": {
                        "properties": {
                          "name": {
                            "maxLength": 63
                          },
                          "approvers": {
                            "items": {
                              "maxLength": 133
                            },
                            "maxItems": 6
                          },
                          "requiredApprovals": {
                            "maximum": 10
                          },
                          "reason": {
                            "maxLength": 200
                          },
                          "uncertain": {}
                        }
                      },
                      "maxItems": 16
                    },
                    "allowSelfApproval": {},
                    "onTimeout": {
                      "enum": [
                        "Reject",
                        "Hold",
                        "Escalate"
                      ]
                    },
                    "escalateTo": {
                      "items": {
                        "maxLength": 191
                      },
                      "maxItems": 16
                    },
                    "threshold": {
                      "maxLength": 4
                    },
                    "opaPolicy": {
                      "enum": [
                        "strict",
                        "permissive"
                      ]
                    },
                    "requester": {
                      "maxLength": 191
                    }
                  }
                },
                "policy": {
                  "properties": {
                    "verdict": {
                      "enum": [
                        "allow",
                        "deny",
                        "review"
                      ]
                    },
                    "engine": {
                      "maxLength": 32
                    },
                    "revision": {
                      "maxLength": 128
                    },
                    "shipped": {
                      "maxLength": 128
                    },
                    "decisionId": {
                      "maxLength": 128
                    },
                    "evaluatedAt": {},
                    "inputDigest": {
                      "maxLength": 80
                    },
                    "deniedEdit": {
                      "maxLength": 512
                    },
                    "actionVerdicts": {
                      "maxLength": 1000
                    },
                    "allowedBefore": {
                      "maxLength": 1000
                    },
                    "actionReasons": {
                      "maxLength": 1000
                    },
                    "reasons": {
                      "items": {
                        "properties": {
                          "code": {
                            "maxLength": 64
                          },
                          "message": {
                            "maxLength": 256
                          },
                          "wouldPass": {
                            "maxLength": 256
                          }
                        }
                      },
                      "maxItems": 8
                    }
                  }
                },
                "approvedOutputs": {
                  "properties": {
                    "digests": {
                      "maxLength": 800
                    },
                    "mac": {
                      "maxLength": 64
                    }
                  }
                },
                "artifactDigests": {
                  "maxLength": 800
                },
                "configDigest": {
                  "maxLength": 16
                },
                "revision": {
                  "properties": {
                    "number": {},
                    "at": {},
                    "changes": {
                      "items": {
                        "maxLength": 256
                      },
                      "maxItems": 6
                    },
                    "terms": {
                      "properties": {
                        "mode": {
                          "enum": [
                            "Policy",
                            "PolicyThenManual",
                            "Manual"
                          ]
                        },
                        "approvers": {
                          "items": {
                            "maxLength": 191
                          },
                          "maxItems": 24
                        },
                        "requiredApprovals": {
                          "maximum": 10
                        },
                        "mustInclude": {
                          "items": {
                            "maxLength": 191
                          },
                          "maxItems": 8
                        },
                        "rules": {
                          "items": {
                            "properties": {
                              "name": {
                                "maxLength": 63
                              },
                              "approvers": {
                                "items": {
                                  "maxLength": 133
                                },
                                "maxItems": 6
                              },
                              "requiredApprovals": {
                                "maximum": 10
                              },
                              "reason": {
                                "maxLength": 200
                              },
                              "uncertain": {}
                            }
                          },
                          "maxItems": 16
                        },
                        "allowSelfApproval": {},
                        "onTimeout": {
                          "enum": [
                            "Reject",
                            "Hold",
                            "Escalate"
                          ]
                        },
                        "escalateTo": {
                          "items": {
                            "maxLength": 191
                          },
                          "maxItems": 16
                        },
                        "threshold": {
                          "maxLength": 4
                        },
                        "opaPolicy": {
                          "enum": [
                            "strict",
                            "permissive"
                          ]
                        },
                        "requester": {
                          "maxLength": 191
                        }
                      }
                    },
                    "evidenceDigest": {
                      "maxLength": 80
                    },
                    "decisionDigest": {
                      "maxLength": 80
                    },
                    "mac": {
                      "maxLength": 64
                    }
                  }
                },
                "extension": {
                  "properties": {
                    "deadline": {},
                    "mac": {
                      "maxLength": 64
                    }
                  }
                },
                "escalation": {
                  "properties": {
                    "at": {},
                    "deadline": {},
                    "mac": {
                      "maxLength": 64
                    }
                  }
                },
                "resolution": {
                  "properties": {
                    "state": {
                      "enum": [
                        "Approved",
                        "Rejected",
                        "TimedOut"
                      ]
                    },
                    "by": {
                      "items": {
                        "maxLength": 191
                      },
                      "maxItems": 10
                    },
                    "comment": {
                      "maxLength": 8192
                    },
                    "actionVerdicts": {
                      "maxLength": 1000
                    },
                    "selection": {
                      "maxLength": 8192
                    },
                    "sentBack": {},
                    "at": {},
                    "mac": {
                      "maxLength": 64
                    }
                  }
                },
                "decisions": {
                  "items": {
                    "properties": {
                      "id": {
                        "maxLength": 64
                      },
                      "by": {
                        "maxLength": 191
                      },
                      "decision": {
                        "enum": [
                          "approve",
                          "reject",
                          "sendBack",
                          "withdraw",
                          "claim",
                          "release"
                        ]
                      },
                      "groups": {
                        "items": {
                          "maxLength": 191
                        },
                        "maxItems": 8
                      },
                      "rules": {
                        "items": {
                          "maxLength": 63
                        },
                        "maxItems": 16
                      },
                      "doubt": {},
                      "assignee": {
                        "maxLength": 191
                      },
                      "comment": {
                        "maxLength": 8192
                      },
                      "selection": {
                        "maxLength": 8192
                      },
                      "actionVerdicts": {
                        "maxLength": 1000
                      },
                      "evidenceDigest": {
                        "maxLength": 80
                      },
                      "outputs": {
                        "additionalProperties": {
                          "maxLength": 128
                        },
                        "maxProperties": 4
                      },
                      "at": {},
                      "mac": {
                        "maxLength": 64
                      }
                    }
                  },
                  "maxItems": 32
                }
              }
            },
            "maxItems": 8
          }
        }
      }
    }
  },
  "AgentWorkloadSchedule": {
    "properties": {
      "spec": {
        "properties": {
          "schedule": {
            "maxLength": 100
          },
          "timeZone": {
            "maxLength": 64
          },
          "concurrencyPolicy": {
            "enum": [
              "Allow",
              "Forbid",
              "Replace"
            ]
          },
          "startingDeadlineSeconds": {
            "maximum": 31536000
          },
          "suspend": {},
          "successfulWorkloadsHistoryLimit": {
            "maximum": 100
          },
          "failedWorkloadsHistoryLimit": {
            "maximum": 100
          },
          "workloadTemplate": {
            "properties": {
              "spec": {}
            }
          }
        }
      },
      "status": {
        "properties": {
          "observedTimes": {
            "properties": {
              "text": {
                "maxLength": 200
              },
              "since": {}
            }
          },
          "lastScheduleTime": {},
          "conditions": {
            "items": {
              "properties": {
                "type": {
                  "maxLength": 64
                },
                "status": {
                  "enum": [
                    "True",
                    "False",
                    "Unknown"
                  ]
                },
                "reason": {
                  "maxLength": 64
                },
                "message": {
                  "maxLength": 1024
                },
                "lastTransitionTime": {},
                "observedGeneration": {}
              }
            },
            "maxItems": 8
          }
        }
      }
    }
  }
};
