# The test cluster is assembled from Debian 12's packages, such as PostgreSQL 15 and Python 3.11. GitHub's runners have
# Ubuntu, so the workflow runs the cluster's tests in this image.
FROM docker.io/library/node:26-bookworm
COPY --from=docker.io/library/golang:1.27-bookworm /usr/local/go /usr/local/go
COPY --from=docker.io/mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
ENV PATH=/usr/local/go/bin:$PATH
# The checkout belongs to the runner's user, and the tests run as root.
RUN apt-get update \
  && apt-get install --yes --no-install-recommends iproute2 jq kmod libseccomp2 procps \
  && git config --system safe.directory '*'
