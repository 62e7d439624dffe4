# The steps on a Node without a shell. `npm run images` builds it. By hand, bundle the steps first:
#   node packages/agent-steps/build.js && docker build --tag agent-workloads/agent-steps:dev packages/agent-steps
ARG NODE=gcr.io/distroless/nodejs26-debian13
FROM ${NODE}
COPY dist/ /app/
ENV PATH=/nodejs/bin:/usr/local/bin:/usr/bin:/bin
USER 65532:65532
WORKDIR /work
ENTRYPOINT ["node", "/app/main.js"]
