#!/usr/bin/env bash
# Builds the cluster's programs from pinned Go modules (mod/*/go.mod, go.sum): only what is missing or came from others.
# usage: build.sh [group ...]
set -euo pipefail
HERE=$(cd "$(dirname "$0")" && pwd)
. "$HERE/env.sh"
GROUPS_ALL="etcd pause coredns netpol opa kube-score argo versitygw" # and minio, for the test that moves away from it
mkdir -p "$BIN" "$TIMES"
ARGO=github.com/argoproj/argo-workflows/v4
export CGO_ENABLED=0 GOFLAGS="-mod=readonly -trimpath -buildvcs=false" GOTOOLCHAIN=local

programs_of() {
  case $1 in
  etcd) echo etcd ;;
  pause) echo pause ;;
  coredns) echo coredns ;;
  opa) echo opa ;;
  kube-score) echo kube-score ;;
  argo) echo workflow-controller argoexec argo ;;
  netpol | versitygw | minio) echo "$1" ;;
  *) echo "unknown group $1; there are: $GROUPS_ALL" >&2 && return 2 ;;
  esac
}

version_of() { (cd "$HERE/mod/$1" && go list -m -f '{{.Version}}' "$2"); }
build() { (cd "$HERE/mod/$1" && shift && go build "$@"); } # build GROUP ARGUMENTS OF GO BUILD

# Two things that the build of Argo needs are not in its module: signal_linux.go (a symlink, which module archives drop)
# and ui/dist (the web pages, a product of another build). So it is built from a copy; argo-server has no web pages.
argo_source() {
  local src=$CLUSTER_DIR/src/argo module
  module=$(cd "$HERE/mod/argo" && go list -m -f '{{.Dir}}' $ARGO)
  rm -rf "$src"
  mkdir -p "$CLUSTER_DIR/src"
  cp -r "$module" "$src"
  chmod -R u+w "$src"
  cp "$src/workflow/executor/osspecific/signal_darwin.go" "$src/workflow/executor/osspecific/signal_linux.go"
  mkdir -p "$src/ui/dist/app"
  echo '<!doctype html><title>argo-server</title>built without the web pages' >"$src/ui/dist/app/index.html"
  cp "$HERE/mod/argo/go.mod" "$HERE/mod/argo/go.sum" "$CLUSTER_DIR/src/"
  echo "replace $ARGO => $src" >>"$CLUSTER_DIR/src/go.mod"
}

# Listing the packages downloads exactly the modules that the build needs.
download_argo() {
  (cd "$HERE/mod/argo" && go mod download $ARGO) && argo_source &&
    (cd "$HERE/mod/argo" && go list -modfile "$CLUSTER_DIR/src/go.mod" -deps $ARGO/cmd/{workflow-controller,argoexec,argo} >/dev/null)
}

# Leaves a description of the build in .argo.version, which every test run prints.
build_argo() {
  local version error
  if error=$(download_argo 2>&1); then
    version=$(version_of argo $ARGO)
    build argo -ldflags "-s -w -X $ARGO.version=$version -X $ARGO.gitTreeState=clean" -modfile "$CLUSTER_DIR/src/go.mod" \
      -o "$BIN/" $ARGO/cmd/{workflow-controller,argoexec,argo}
  else
    error=$(sed '/^go: downloading/d' <<<"$error" | sed -n 1,6p)
    version="v4.0.5 from argo-fallback.sh, because the pinned version couldn't be downloaded:"$'\n'$error
    echo "building Argo $version" >&2
    "$HERE/argo-fallback.sh" "$CLUSTER_DIR/src/argo" "$BIN"
  fi
  echo "$version" >"$BIN/.argo.version"
}

make() { # make GROUP
  case $1 in
  etcd) build etcd -ldflags "-s -w" -o "$BIN/etcd" go.etcd.io/etcd/server/v3 ;;
  argo) build_argo ;;
  minio) build minio -ldflags "-s -w" -o "$BIN/" github.com/minio/minio ;;
  versitygw) build versitygw -ldflags "-s -w" -o "$BIN/" github.com/versity/versitygw/cmd/versitygw ;;
  opa) build opa -ldflags "-s -w" -o "$BIN/" github.com/open-policy-agent/opa ;;
  kube-score) build kube-score -ldflags "-s -w" -o "$BIN/kube-score" github.com/zegl/kube-score/cmd/kube-score ;;
  coredns | netpol | pause) build "$1" -ldflags "-s -w" -o "$BIN/$1" . ;;
  esac
}

digest_of() { (cd "$HERE/mod/$1" && { go version && cat ./go.mod ./*.go "$HERE"/{build,argo-fallback}.sh && { [ ! -f go.sum ] || cat go.sum; }; } | sha256sum | cut -d' ' -f1); }
is_there() { # is_there GROUP DIGEST
  local program
  [ "$(cat "$BIN/.$1.digest" 2>/dev/null)" = "$2" ] || return 1
  for program in $(programs_of "$1"); do [ -x "$BIN/$program" ] || return 1; done
  [ "$1" != argo ] || [ -d "$CLUSTER_DIR/src/argo/manifests" ]
}

[ $# -gt 0 ] || read -ra DEFAULT <<<"$GROUPS_ALL"
[ $# -gt 0 ] || set -- "${DEFAULT[@]}"
for group in "$@"; do
  programs_of "$group" >/dev/null
  digest=$(digest_of "$group")
  if is_there "$group" "$digest"; then continue; fi
  T0=$SECONDS
  echo "building $group"
  make "$group"
  echo "$digest" >"$BIN/.$group.digest"
  echo "built $group in $((SECONDS - T0)) s" | tee -a "$TIMES/build.txt"
done
