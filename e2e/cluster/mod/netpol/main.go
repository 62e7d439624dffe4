// Enforces NetworkPolicies on the test cluster's node, with kube-router's controller and none of its routing.
// Only for tests: this version of kube-router has known security flaws.
// go.mod has the same Kubernetes libraries as ../coredns, so that Go compiles them once.
package main

import (
	"log"
	"os"
	"sync"

	"github.com/cloudnativelabs/kube-router/v2/pkg/controllers/netpol"
	"github.com/cloudnativelabs/kube-router/v2/pkg/healthcheck"
	"github.com/cloudnativelabs/kube-router/v2/pkg/options"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func startInformer(api cache.Getter, resource string, kind runtime.Object) cache.SharedIndexInformer {
	source := cache.NewListWatchFromClient(api, resource, core.NamespaceAll, fields.Everything())
	informer := cache.NewSharedIndexInformer(source, kind, 0, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
	go informer.Run(wait.NeverStop)
	cache.WaitForCacheSync(wait.NeverStop, informer.HasSynced)
	return informer
}

func main() {
	client := must(kubernetes.NewForConfig(must(clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG")))))
	pods := startInformer(client.CoreV1().RESTClient(), "pods", &core.Pod{})
	namespaces := startInformer(client.CoreV1().RESTClient(), "namespaces", &core.Namespace{})
	policies := startInformer(client.NetworkingV1().RESTClient(), "networkpolicies", &networking.NetworkPolicy{})

	config := options.NewKubeRouterConfig()
	config.EnableIPv4 = true
	config.HostnameOverride = os.Getenv("NODE_NAME")
	config.ClusterIPCIDRs = []string{os.Getenv("SVC_CIDR")}
	// Every pod may reach the node on these ports, so the range must not include a port of a test's server.
	config.NodePortRange = "1-2"

	iptables, ipsets, err := netpol.NewIPTablesHandlers(config)
	if err != nil {
		log.Fatal(err)
	}
	controller := must(netpol.NewNetworkPolicyController(client, config, pods, policies, namespaces, &sync.Mutex{}, iptables, ipsets))
	must(pods.AddEventHandler(controller.PodEventHandler))
	must(namespaces.AddEventHandler(controller.NamespaceEventHandler))
	must(policies.AddEventHandler(controller.NetworkPolicyEventHandler))

	heartbeats := make(chan *healthcheck.ControllerHeartbeat)
	var running sync.WaitGroup
	running.Add(1)
	go controller.Run(heartbeats, wait.NeverStop, &running)
	for range heartbeats { // the controller blocks unless they are read
	}
}
