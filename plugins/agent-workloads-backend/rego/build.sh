#!/usr/bin/env bash
# Builds opa.wasm.br and LICENSES.txt. With --check, only compares the result with the files here.
set -euo pipefail
cd "$(dirname "$0")"
export GOOS=wasip1 GOARCH=wasm CGO_ENABLED=0 GOWASM= GOEXPERIMENT= GOFLAGS=-mod=readonly LC_ALL=C
# Another compiler gives other bytes. Go downloads this one if it isn't installed.
GOTOOLCHAIN=$(sed -n 's/^toolchain //p' go.mod)
export GOTOOLCHAIN
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT

licenses() {
  echo "opa.wasm.br contains Go's standard library and the modules below."
  {
    echo "Go $(go env GOVERSION) $(go env GOROOT)"
    go list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}} {{.Dir}}{{end}}{{end}}' . | sort -u
  } | while read -r name version folder; do
    files=$(find "$folder/" -maxdepth 1 -type f \( -iname 'licen[cs]e*' -o -iname 'notice*' -o -iname 'copying*' \) | sort)
    [ -n "$files" ] || { echo "$name has no license file" >&2 && return 1; }
    # OPA bundles code of other projects, each with its license.
    [ "$name" != github.com/open-policy-agent/opa ] || files+=$'\n'$(find "$folder/internal" -type f -iname 'licen[cs]e*' | sort)
    while read -r file; do
      printf '\n%080d\n%s %s: %s\n\n' 0 "$name" "$version" "${file#"$folder"/}" | sed '2s/0/=/g'
      tr -d '\r' <"$file"
    done <<<"$files"
  done
}

go build -buildmode=c-shared -buildvcs=false -trimpath -ldflags='-s -w -buildid=' -o "$out/opa.wasm" .
node pack.js "$out/opa.wasm" "$out/opa.wasm.br"
licenses >"$out/LICENSES.txt"

if [ "${1:-}" = --check ]; then
  # Versions of Brotli may compress differently, so this compares the modules.
  unpack() { node -e 'process.stdout.write(zlib.brotliDecompressSync(fs.readFileSync(0)))' <"$1"; }
  cmp <(unpack "$out/opa.wasm.br") <(unpack opa.wasm.br)
  cmp "$out/LICENSES.txt" LICENSES.txt
else
  cp "$out/opa.wasm.br" "$out/LICENSES.txt" .
fi
