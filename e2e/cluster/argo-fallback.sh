#!/usr/bin/env bash
# Builds Argo Workflows 4.0.5 for build.sh, if the Go proxy doesn't serve the pinned version or the modules that it pins.
# usage: argo-fallback.sh SOURCE_FOLDER BIN_FOLDER
#
# Only for tests on this machine: 4.0.5 has known security flaws. Differences from the real 4.0.5:
# - nine dependencies have other versions (see the loop below);
# - `resource` templates fail, because argoexec has no kubectl, and entry points of images are looked up without pull secrets;
# - `jsonpath()` in expressions uses Kubernetes' JSONPath, and dotted keys are expanded by the function `nest` below.
set -euo pipefail
SRC=$1 BIN=$2
ARGO=github.com/argoproj/argo-workflows/v4 VERSION=v4.0.5
export CGO_ENABLED=0 GOTOOLCHAIN=local GOFLAGS="-trimpath -buildvcs=false"

(cd / && go mod download "$ARGO@$VERSION")
rm -rf "$SRC"
mkdir -p "$(dirname "$SRC")"
cp -r "$(go env GOMODCACHE)/$ARGO@$VERSION" "$SRC"
chmod -R u+w "$SRC"
cd "$SRC"

# Module archives drop symlinks, and the web pages come from another build.
cp workflow/executor/osspecific/signal_darwin.go workflow/executor/osspecific/signal_linux.go
mkdir -p ui/dist/app
echo '<!doctype html><title>argo-server</title>built without the web pages' >ui/dist/app/index.html

sed -i 's#gopkg.in/go-playground/webhooks.v5#github.com/go-playground/webhooks/v6#' server/auth/webhook/*.go

sed -i '/doublerebel/d; s/bellows\.Expand/nest/' util/expand/expand.go
cat >>util/expand/expand.go <<'GO'

func nest(flat map[string]interface{}) map[string]interface{} {
	root := map[string]interface{}{}
	for key, value := range flat {
		parts, parent := strings.Split(key, "."), root
		for _, part := range parts[:len(parts)-1] {
			child, ok := parent[part].(map[string]interface{})
			if !ok {
				child = map[string]interface{}{}
				parent[part] = child
			}
			parent = child
		}
		parent[parts[len(parts)-1]] = value
	}
	return root
}
GO

sed -i 's#github.com/evilmonkeyinc/jsonpath#k8s.io/client-go/util/jsonpath#; s/jsonpath\.Query/query/' util/expr/env/env.go
cat >>util/expr/env/env.go <<'GO'

func query(path string, data interface{}) (interface{}, error) {
	if path == "$" {
		return data, nil
	}
	parser := jsonpath.New("query")
	if err := parser.Parse("{" + path + "}"); err != nil {
		return nil, err
	}
	found, err := parser.FindResults(data)
	if err != nil {
		return nil, err
	}
	values := []interface{}{}
	for _, value := range found[0] {
		values = append(values, value.Interface())
	}
	if len(values) == 1 {
		return values[0], nil
	}
	return values, nil
}
GO

sed -i '/^\t"bytes"/d; /k8s.io\/cli-runtime/d; /k8s.io\/kubectl/d; /^func runKubectl/,/^}/d' workflow/executor/resource.go
cat >>workflow/executor/resource.go <<'GO'

func runKubectl(context.Context, ...string) ([]byte, error) {
	return nil, fmt.Errorf("this build of argoexec has no kubectl")
}
GO

index=workflow/controller/entrypoint/container_registry_index.go
sed -i 's#pkg/authn/k8schain#pkg/authn#; /kc, err := k8schain.New/,/^\t})/c\\tkc, err := authn.DefaultKeychain, error(nil)' $index

# Each goes in as a folder without requirements, so that Go never loads the whole graph of modules.
for module in \
  github.com/GoogleCloudPlatform/opentelemetry-operations-go/exporter/metric@v0.56.0 \
  github.com/Knetic/govaluate@v3.0.0+incompatible \
  github.com/alibabacloud-go/tea@v1.3.11 \
  github.com/aliyun/credentials-go@v1.4.7 \
  github.com/argoproj/argo-events@v1.9.11 \
  github.com/argoproj/pkg@v0.13.6 \
  github.com/go-git/go-git/v5@v5.17.2 \
  github.com/sethvargo/go-limiter@v1.1.0 \
  go.opentelemetry.io/contrib/instrumentation/runtime@v0.60.0; do
  name=${module%@*}
  folder=$SRC/.replaced/$name
  mkdir -p "$folder"
  (cd / && go mod download "$module")
  cp -r "$(cd / && go list -m -f '{{.Dir}}' "$module")/." "$folder"
  chmod -R u+w "$folder"
  printf 'module %s\n\ngo 1.27\n' "$name" >"$folder/go.mod"
  go mod edit -replace "$name=$folder"
done

go build -ldflags "-s -w -X $ARGO.version=$VERSION -X $ARGO.gitTreeState=clean" -o "$BIN/" ./cmd/{workflow-controller,argoexec,argo}
