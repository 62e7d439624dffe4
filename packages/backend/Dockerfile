# The portal: the backend, which also serves the pages. `npm run images` builds it. By hand, make its files first:
#   npm run images -- --prepare && docker build --tag agent-workloads/portal:dev packages/backend
ARG NODE=gcr.io/distroless/nodejs26-debian13
FROM ${NODE}
COPY dist/image/ /app/
ENV PATH=/nodejs/bin:/usr/local/bin:/usr/bin:/bin
ENV NODE_ENV=production
USER 65532:65532
WORKDIR /app
ENTRYPOINT ["node", "packages/backend"]
