// Generated from config.d.ts by `npm run generate`. Do not edit.
/* eslint-disable */
export const CONFIG_KEYS = {
  "clusters": {
    "name": {},
    "kubeconfig": {},
    "context": {},
    "inCluster": {},
    "url": {},
    "serviceAccountToken": {},
    "caData": {},
    "skipTLSVerify": {},
    "argoServer": {
      "url": {},
      "token": {},
      "tokenFile": {},
      "caData": {},
      "insecureSkipVerify": {},
      "resolveGates": {}
    },
    "provisioner": {
      "kubeconfig": {},
      "context": {},
      "serviceAccountToken": {},
      "tokenFile": {}
    }
  },
  "provisioning": {
    "namespaces": {},
    "kinds": {},
    "secrets": {},
    "secretNamespaces": {},
    "sharedServices": {
      "cluster": {},
      "offerInstall": {},
      "repository": {
        "url": {},
        "branch": {},
        "folder": {}
      },
      "values": {}
    }
  },
  "namespaces": {},
  "namespaceSelector": {},
  "administrators": {},
  "connectedNamespaces": {
    "namespace": {},
    "label": {},
    "cluster": {},
    "owner": {},
    "readOnly": {},
    "approvers": {},
    "requiredApprovals": {},
    "approvalRules": {
      "name": {},
      "beforeStart": {},
      "match": {
        "template": {},
        "step": {},
        "parameters": {}
      },
      "approvers": {},
      "requiredApprovals": {}
    },
    "unknownRequester": {},
    "templates": {},
    "timedGates": {},
    "excludedSteps": {},
    "showAllRuns": {},
    "operators": {},
    "catalogEntities": {},
    "excludedRuns": {},
    "artifacts": {
      "bucket": {},
      "prefix": {},
      "endpoint": {}
    },
    "instanceID": {},
    "argoUrl": {},
    "logUrl": {}
  },
  "instance": {},
  "clusterTemplates": {},
  "defaults": {
    "approvers": {},
    "gateSeconds": {},
    "ttlSecondsAfterCompletion": {}
  },
  "approvals": {
    "cluster": {},
    "namespace": {},
    "pipeline": {},
    "services": {},
    "governors": {},
    "maxOpenRequests": {},
    "requiredClaim": {},
    "webhooks": {
      "origin": {},
      "secret": {},
      "payload": {}
    },
    "withoutPeople": {
      "actions": {},
      "templates": {}
    }
  },
  "approvalFloor": {
    "mode": {},
    "approvers": {},
    "requiredApprovals": {},
    "mustInclude": {},
    "allowSelfApproval": {},
    "onTimeout": {},
    "escalateTo": {},
    "threshold": {},
    "opaPolicy": {}
  },
  "unknownRequester": {},
  "integrity": {
    "key": {},
    "keyFile": {},
    "generate": {},
    "retiredKeys": {
      "key": {},
      "keyFile": {}
    }
  },
  "signing": {
    "key": {},
    "keyFile": {},
    "generate": {},
    "retiredKeys": {}
  },
  "policy": {
    "engine": {},
    "opa": {
      "url": {},
      "token": {}
    },
    "timeZone": {},
    "timeoutMs": {},
    "file": {},
    "confirmedRevision": {},
    "settings": {}
  },
  "artifacts": {
    "timeoutMs": {},
    "useProxy": {},
    "environmentEndpoint": {},
    "stores": {
      "endpoint": {},
      "podEndpoint": {},
      "namespaces": {},
      "clusters": {},
      "region": {},
      "accessKeyId": {},
      "secretAccessKey": {},
      "forcePathStyle": {}
    },
    "s3": {
      "endpoint": {},
      "podEndpoint": {},
      "region": {},
      "accessKeyId": {},
      "secretAccessKey": {},
      "forcePathStyle": {}
    }
  },
  "cleanup": {
    "after": {}
  },
  "history": {
    "retention": {
      "days": {}
    }
  },
  "reconciler": {
    "concurrency": {},
    "leaderElection": {},
    "leaseNamespace": {},
    "longestHoldSeconds": {}
  }
};
