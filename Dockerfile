# The release archive, with git, curl and the certificate authorities that catalogs, downloads and uploads need.
#     ./dev package && docker build -t skidpad:0.2.0 .
#     docker run --rm -v "$PWD:/work" skidpad:0.2.0 run node-loss --driver sim
ARG BASE=debian:12-slim

FROM $BASE AS unpacked
COPY build/skidpad-*-linux-*.tar.gz /tmp/
RUN mkdir /skidpad && tar -xzf /tmp/skidpad-*-linux-"$(dpkg --print-architecture)".tar.gz -C /skidpad --strip-components=1

FROM $BASE
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git && rm -rf /var/lib/apt/lists/*
COPY --from=unpacked /skidpad /usr
COPY packaging/entrypoint.sh /usr/libexec/skidpad/
RUN ln -s /usr/libexec/skidpad/bin/etcd /usr/libexec/skidpad/bin/etcdctl /usr/bin/
ENV PATH="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/usr/libexec/skidpad/controllers"
WORKDIR /work
ENTRYPOINT ["/usr/libexec/skidpad/entrypoint.sh"]
