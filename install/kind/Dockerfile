# The images that e2e/cluster/services names, for a cluster that has Docker: `docker build --target NAME --file install/kind/Dockerfile .`
FROM ghcr.io/versity/versitygw:v1.8.0 AS versitygw
USER 65532:65532
ENTRYPOINT ["versitygw"]

FROM openpolicyagent/opa:1.23.3-static AS opa
USER 65532:65532
ENTRYPOINT ["/opa"]

FROM debian:12-slim AS postgres
RUN apt-get update \
  && apt-get install --yes --no-install-recommends postgresql-15 pgbouncer \
  && rm -rf /var/lib/apt/lists/* \
  && useradd --uid 65532 nonroot
ENV PATH=/usr/lib/postgresql/15/bin:/usr/sbin:/usr/bin:/bin LANG=C
USER 65532:65532

FROM node:26-bookworm-slim AS shop
COPY examples/shop/ /app/shop/
COPY e2e/cluster/services/shop.js e2e/cluster/services/model.js /app/
USER 65532:65532
ENTRYPOINT ["node", "/app/shop.js"]

# This LiteLLM refuses Python 3.15.
FROM python:3.14-slim AS python
ARG LITELLM
RUN pip install --no-cache-dir --target /litellm "litellm[proxy]==$LITELLM"
USER 65532:65532
