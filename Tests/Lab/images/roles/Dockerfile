ARG SUITE

# As quay.io/coreos/etcd: no entrypoint, no shell, binaries in /usr/local/bin.
FROM matriarch-lab/services:$SUITE AS etcd
RUN ln -s /usr/bin/etcd /usr/bin/etcdctl /usr/local/bin/ && mkdir -p /var/etcd /var/lib/etcd \
 && find /usr/bin /usr/sbin -mindepth 1 ! -name 'etcd*' -delete
WORKDIR /var/etcd
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]

# As the official haproxy image: user 99, master-worker, USR1 to stop softly, HUP to reload. It has no
# HTTP client and no Python.
FROM matriarch-lab/services:$SUITE AS haproxy
RUN groupmod -g 99 haproxy && usermod -u 99 -g 99 -d /var/lib/haproxy haproxy \
 && mkdir -p /var/lib/haproxy /usr/local/etc/haproxy && chown haproxy:haproxy /var/lib/haproxy \
 && ln -s /usr/sbin/haproxy /usr/local/sbin/haproxy \
 && rm /usr/bin/curl /usr/bin/wget /usr/bin/python3* /usr/bin/busybox
COPY haproxy-entrypoint /usr/local/bin/docker-entrypoint.sh
STOPSIGNAL SIGUSR1
USER haproxy
WORKDIR /var/lib/haproxy
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]

# As edoburu/pgbouncer: user postgres (70), with psql and busybox, and no other programs.
FROM matriarch-lab/services:$SUITE AS pgbouncer
RUN groupmod -g 70 postgres && usermod -u 70 -g 70 postgres \
 && ln -s /usr/sbin/pgbouncer /usr/lib/postgresql/*/bin/psql /usr/local/bin/ \
 && find /usr/bin /usr/sbin -mindepth 1 ! -name busybox ! -name pgbouncer -delete \
 && /usr/bin/busybox --install -s /usr/bin
USER postgres
EXPOSE 5432
CMD ["pgbouncer", "/etc/pgbouncer/pgbouncer.ini"]

FROM matriarch-lab/services:$SUITE AS registry
COPY registry.yml /etc/docker/registry/config.yml
EXPOSE 80
CMD ["docker-registry", "serve", "/etc/docker/registry/config.yml"]
