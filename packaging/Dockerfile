# The image for pipelines and for matriarch-docker. In a checkout, after `make package`:
#     docker build --tag matriarch --file packaging/Dockerfile .build/packages
ARG BASE=debian:13-slim
FROM $BASE
COPY matriarch_*.deb /tmp/matriarch.deb
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
        /tmp/matriarch.deb ca-certificates git openssh-client \
 && rm -rf /tmp/matriarch.deb /var/lib/apt/lists/*
CMD ["matriarch", "--help"]
