# A stand-in for one Supabase service: the names and ports are the service's, the program is ours.
# It does what a rollout can see: it connects with the service's usual variables, and it is
# healthy while a query through that connection works.
FROM matriarch-lab/services:trixie AS stand-in
COPY stand-in.py /usr/local/bin/stand-in
COPY replication_client.py tools/ /usr/local/bin/
# By which names the real images start.
RUN mkdir -p /app/bin \
 && ln -s /usr/local/bin/stand-in /usr/local/bin/auth \
 && ln -s /usr/local/bin/stand-in /app/bin/server \
 && ln -s /usr/local/bin/postgrest /bin/postgrest \
 && ln -s /usr/local/bin/docker-entrypoint.sh /docker-entrypoint.sh \
 && ln -s /usr/local/bin/docker-entrypoint.sh /app/run.sh
# A health check must find here what it finds in the real image, and nothing else.
ARG TOOLS
RUN for tool in kong postgrest node wget curl sh dash bash; do \
        case " $TOOLS " in \
            *" $tool "*) ;; \
            *) rm -f "/usr/local/bin/$tool" "/usr/bin/$tool" ;; \
        esac; \
    done
ARG SERVICE VERSION
LABEL matriarch-lab.stand-in=$SERVICE
ENV STAND_IN_FOR=$SERVICE STAND_IN_VERSION=$VERSION PYTHONUNBUFFERED=1

# What containers have by the image, as by the real one.
FROM stand-in AS rest
USER 1000
EXPOSE 3000
CMD ["/bin/postgrest"]

FROM stand-in AS auth
ENV GOTRUE_DB_MIGRATIONS_PATH=/usr/local/etc/auth/migrations
USER 1000
CMD ["auth"]

FROM stand-in AS realtime
ENV SLOT_NAME_SUFFIX= LANG=en_US.UTF-8 LANGUAGE=en_US:en LC_ALL=en_US.UTF-8 MIX_ENV=prod \
    ERL_AFLAGS="-proto_dist inet6_tcp"
WORKDIR /app
ENTRYPOINT ["/usr/bin/tini", "-s", "-g", "--", "/app/run.sh"]
CMD ["/app/bin/server"]

FROM stand-in AS storage
ARG VERSION
ENV VERSION=$VERSION
WORKDIR /app
EXPOSE 5000
CMD ["node", "dist/start/server.js"]

FROM stand-in AS gateway
ARG VERSION
ENV ASSET=ce KONG_VERSION=$VERSION
# The name that Kong 3 uses.
RUN ["ln", "-s", "/usr/local/bin/docker-entrypoint.sh", "/entrypoint.sh"]
USER 100
ENTRYPOINT ["/docker-entrypoint.sh"]
EXPOSE 8000 8443 8001 8444
STOPSIGNAL SIGQUIT
HEALTHCHECK --interval=10s --timeout=10s --retries=10 CMD kong health
CMD ["kong", "docker-start"]

FROM stand-in AS meta
WORKDIR /usr/src/app
ENV PG_META_PORT=8080
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 8080
HEALTHCHECK --interval=5s --timeout=5s --retries=3 CMD node -e "fetch('http://localhost:8080/health').then((r) => {if (r.status !== 200) throw new Error(r.status)})"
CMD ["node", "dist/server/server.js"]

FROM stand-in AS studio
WORKDIR /app
ENV PORT=3000
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 3000
HEALTHCHECK --interval=5s --timeout=5s --retries=3 CMD node -e "fetch('http://localhost:3000/api/platform/profile').then((r) => {if (r.status !== 200) throw new Error(r.status)})"
CMD ["node", "apps/studio/server.js"]
