#!/usr/bin/env bash
# Creates the GitHub release. It finishes the draft of an interrupted run, and leaves a published release unchanged.
# It names no images, because they follow later: see `announce` in images.sh.
# usage: create-release.sh TAG FILE...
set -euo pipefail
tag=$1
shift

state=$(gh release view "$tag" --json isDraft --jq 'if .isDraft then "draft" else "published" end' 2>&1) || true
case $state in
published) echo "The release $tag is already published." && exit ;;
draft) ;;
'release not found')
  notes=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$tag/docs/reference/release-notes.md
  gh release create "$tag" --draft --verify-tag --notes "Read the [release notes]($notes) before you upgrade."
  ;;
*) echo "Failed to check whether the release $tag exists: $state" >&2 && exit 1 ;;
esac
gh release upload "$tag" "$@" --clobber
gh release edit "$tag" --draft=false
