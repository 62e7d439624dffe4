apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: "@NODE_IP@"
port: @KUBELET_PORT@
authentication: { anonymous: { enabled: false }, webhook: { enabled: true }, x509: { clientCAFile: "@CLUSTER_DIR@/pki/ca.crt" } }
authorization: { mode: Webhook }
tlsCertFile: "@CLUSTER_DIR@/pki/kubelet-server.crt"
tlsPrivateKeyFile: "@CLUSTER_DIR@/pki/kubelet-server.key"
containerRuntimeEndpoint: "unix://@CLUSTER_DIR@/run/containerd.sock"
cgroupDriver: cgroupfs
cgroupRoot: "@CGROUP_ROOT@"
failCgroupV1: false
failSwapOn: false
clusterDomain: cluster.local
clusterDNS: ["@DNS_SVC_IP@"]
resolvConf: "@CLUSTER_DIR@/conf/resolv.conf"
healthzBindAddress: 127.0.0.1
healthzPort: @KUBELET_HEALTH_PORT@
readOnlyPort: 0
podLogsDir: "@CLUSTER_DIR@/podlogs"
volumePluginDir: "@CLUSTER_DIR@/kubelet/volume-plugins"
maxPods: 250
serializeImagePulls: false
syncFrequency: 10s
imageMinimumGCAge: 87600h
imageGCHighThresholdPercent: 100
evictionHard: { memory.available: 256Mi, nodefs.available: 1Gi, imagefs.available: 1Gi }
enforceNodeAllocatable: [pods]
registerNode: true
# Where iptables is installed, the kubelet would leave its chains behind.
makeIPTablesUtilChains: false
