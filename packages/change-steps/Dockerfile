# The steps with Git and a shell. `npm run images` builds it. By hand, bundle the steps first:
#   node packages/change-steps/build.js && docker build --tag agent-workloads/change-steps:dev packages/change-steps
# Build the image of a coding agent FROM this one.
ARG NODE=docker.io/library/node:26-trixie-slim
FROM ${NODE}
USER 0:0
# Many tools fail if their user has no name. nss_wrapper names an ID that the cluster assigns.
RUN apt-get update \
  && apt-get install --yes --no-install-recommends ca-certificates git libnss-wrapper openssh-client \
  && rm -rf /var/lib/apt/lists/* \
  && useradd --uid 65532 --user-group --home-dir /tmp --no-create-home nonroot
COPY dist/ /app/
USER 65532:65532
WORKDIR /work
ENTRYPOINT ["node", "/app/main.js"]
