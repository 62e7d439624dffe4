// Generated from install/base/ by `npm run generate`. Do not edit.
/* eslint-disable */
export const PORTAL_RIGHTS = {
  "cluster": [
    {
      "verb": "get",
      "group": "",
      "resource": "namespaces",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "namespaces",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "",
      "resource": "namespaces",
      "subresource": "",
      "name": ""
    }
  ],
  "own": [
    {
      "verb": "list",
      "group": "coordination.k8s.io",
      "resource": "leases",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "coordination.k8s.io",
      "resource": "leases",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "coordination.k8s.io",
      "resource": "leases",
      "subresource": "",
      "name": ""
    }
  ],
  "environment": [
    {
      "verb": "get",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "patch",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "delete",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "get",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "delete",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "status",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "status",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "finalizers",
      "name": ""
    },
    {
      "verb": "get",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "patch",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "delete",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "get",
      "group": "argoproj.io",
      "resource": "workflowtemplates",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "argoproj.io",
      "resource": "workflowtemplates",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "argoproj.io",
      "resource": "workflowtemplates",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "configmaps",
      "subresource": "",
      "name": "agent-workloads-environment"
    },
    {
      "verb": "watch",
      "group": "",
      "resource": "configmaps",
      "subresource": "",
      "name": "agent-workloads-environment"
    },
    {
      "verb": "get",
      "group": "",
      "resource": "configmaps",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "configmaps",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "",
      "resource": "configmaps",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "patch",
      "group": "",
      "resource": "configmaps",
      "subresource": "",
      "name": "agent-workloads-policies"
    },
    {
      "verb": "get",
      "group": "",
      "resource": "pods",
      "subresource": "log",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "pods",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "networking.k8s.io",
      "resource": "networkpolicies",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "get",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    }
  ],
  "connected": [
    {
      "verb": "get",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "patch",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "delete",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "get",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "delete",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "status",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "status",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "finalizers",
      "name": ""
    },
    {
      "verb": "get",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "patch",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "argoproj.io",
      "resource": "workflowtemplates",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "argoproj.io",
      "resource": "workflowtemplates",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "argoproj.io",
      "resource": "cronworkflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "argoproj.io",
      "resource": "cronworkflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "patch",
      "group": "argoproj.io",
      "resource": "cronworkflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "patch-suspend",
      "group": "argoproj.io",
      "resource": "cronworkflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "argoproj.io",
      "resource": "cronworkflows",
      "subresource": "finalizers",
      "name": ""
    },
    {
      "verb": "get",
      "group": "",
      "resource": "pods",
      "subresource": "log",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "pods",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "get",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    }
  ],
  "readOnly": [
    {
      "verb": "get",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "patch",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "delete",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "get",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "delete",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloads",
      "subresource": "status",
      "name": ""
    },
    {
      "verb": "update",
      "group": "agent-workloads.io",
      "resource": "agentworkloadschedules",
      "subresource": "status",
      "name": ""
    },
    {
      "verb": "get",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "argoproj.io",
      "resource": "workflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "argoproj.io",
      "resource": "workflowtemplates",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "argoproj.io",
      "resource": "workflowtemplates",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "argoproj.io",
      "resource": "cronworkflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "watch",
      "group": "argoproj.io",
      "resource": "cronworkflows",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "get",
      "group": "",
      "resource": "pods",
      "subresource": "log",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "pods",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "get",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "list",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "create",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    },
    {
      "verb": "update",
      "group": "",
      "resource": "events",
      "subresource": "",
      "name": ""
    }
  ]
};
