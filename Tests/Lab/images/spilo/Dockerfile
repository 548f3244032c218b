# A look-alike of Spilo: its variables, paths and ports, with Debian's PostgreSQL and the Patroni of its tag.
ARG SUITE PATRONI
FROM matriarch-lab/patroni:$PATRONI AS patroni

FROM matriarch-lab/postgres:$SUITE AS spilo
RUN --mount=type=bind,from=patroni,target=/wheels \
    python3 -m zipfile -e /wheels/*.whl /usr/lib/python3/dist-packages \
 && for program in "patroni patroni.__main__ main" "patronictl patroni.ctl ctl"; do \
        set -- $program \
         && printf '#!/usr/bin/python3\nfrom %s import %s\nif __name__ == "__main__":\n    %s()\n' \
            "$2" "$3" "$3" > "/usr/local/bin/$1" \
         && chmod +x "/usr/local/bin/$1"; \
    done \
 && rm -rf /etc/service && ln -s /run/service /etc/service
COPY configure.py launch.sh /
COPY scripts /scripts
COPY service /run/service/patroni
COPY pgqd /run/service/pgqd/run
RUN mkdir -p /home/postgres/pgdata && chown -R postgres: /home/postgres \
 && chown postgres:root /run && chmod 775 /run
# Compiled, since it starts for each file of the log.
COPY envdir wal-g walg_*.py /usr/local/bin/
RUN python3 -m compileall -q /usr/local/bin
EXPOSE 5432 8008 8080
# What containers have by the image, as by the real one.
ARG PGVERSION PATRONI
ENV PATRONIVERSION=$PATRONI LC_ALL=en_US.utf-8 PATH=$PATH:/usr/lib/postgresql/$PGVERSION/bin \
    PGHOME=/home/postgres RW_DIR=/run DEMO=false LOG_ENV_DIR=/run/etc/log.d/env \
    PGROOT=/home/postgres/pgdata/pgroot PGDATA=/home/postgres/pgdata/pgroot/data \
    PGLOG=/home/postgres/pgdata/pgroot/pg_log USE_OLD_LOCALES=false
WORKDIR /home/postgres
CMD ["/bin/sh", "/launch.sh", "init"]
# Where configure.py finds which release it plays.
ARG RELEASE
RUN echo "$RELEASE" > /etc/spilo-release

FROM spilo AS spilo-4.0
RUN ln -s wal-g /usr/local/bin/wal-e
ENV WALE_VERSION=1.1.1 WALE_ENV_DIR=/run/etc/wal-e.d/env

FROM spilo AS spilo-4.1
ENV WALG_ENV_DIR=/run/etc/wal-g.d/env

# Spilo lets a package choose the user's IDs, and newer base systems choose these.
FROM spilo-4.0 AS spilo-other
RUN groupmod --non-unique --gid 102 postgres && usermod --non-unique --uid 100 postgres \
 && chown -R postgres: /home/postgres && chown postgres /run
