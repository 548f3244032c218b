#!/usr/bin/python3
"""Patroni's configuration from Spilo's variables, on standard output; with `crontab`, cron's.

The variables of an archive in S3 become files, which `archive_command` reads.
"""

import html
import os
import socket
import sys

import yaml

ENV = os.environ
with open("/etc/spilo-release", encoding="ascii") as release:
    RELEASE = release.read().strip()


def merge(base, over):
    """`over` laid on `base`: mappings deep, anything else (lists too) replaced whole."""
    if isinstance(base, dict) and isinstance(over, dict):
        return {key: merge(base[key], over[key]) if key in base and key in over
                else over.get(key, base.get(key)) for key in {**base, **over}}
    return base if over is None else over


def dcs():
    """`"h1:2379","h2:2379"`, quoted or not, in brackets or not."""
    for kind in ("etcd3", "etcd"):
        prefix = kind.upper() + "_"
        hosts = ENV.get(prefix + "HOSTS") or ENV.get(prefix + "HOST")
        if hosts:
            settings = {"hosts": [h.strip(" '\"[]") for h in hosts.split(",")]}
            for name in ("PROTOCOL", "CACERT", "CERT", "KEY", "USERNAME", "PASSWORD"):
                if ENV.get(prefix + name):
                    settings[name.lower()] = ENV[prefix + name]
            return {kind: settings}
    sys.exit("no ETCD3_HOSTS: Spilo would start an etcd of its own now; the look-alike has none")


def bin_dir():
    """An existing data directory's version wins over PGVERSION, as in Spilo; the newest where neither is."""
    version = ENV.get("PGVERSION") or max(os.listdir("/usr/lib/postgresql"))
    try:
        with open(os.path.join(ENV["PGDATA"], "PG_VERSION"), encoding="ascii") as file:
            version = file.read().strip()
    except FileNotFoundError:
        pass
    path = f"/usr/lib/postgresql/{version}/bin"
    if not os.path.isdir(path):
        sys.exit(f"PostgreSQL {version} is not in this image")
    return path


def host_rules(standby):
    plain = bool(ENV.get("ALLOW_NOSSL"))
    return ["local all all trust",
            "local replication all trust",
            "host all all 127.0.0.1/32 scram-sha-256",
            "host all all ::1/128 scram-sha-256",
            f"{'host' if plain else 'hostssl'} replication {standby} all scram-sha-256",
            *([] if plain else ["hostnossl all all all reject"]),
            f"{'host' if plain else 'hostssl'} all all all scram-sha-256"]


def connect_addresses(restapi_port, postgres_port):
    """Where others find this member. PG_CONNECT_ADDRESS is known from 4.0-p3 on."""
    address = socket.gethostbyname(socket.gethostname())
    restapi = ENV.get("RESTAPI_CONNECT_ADDRESS") or f"{address}:{restapi_port}"
    postgres = f"{address}:{postgres_port}"
    if RELEASE != "4.0-p2":
        postgres = ENV.get("PG_CONNECT_ADDRESS") or postgres
    return restapi, postgres


def standby_cluster():
    if not ENV.get("STANDBY_HOST"):
        return {}
    return {"standby_cluster": {"host": ENV["STANDBY_HOST"],
                                "port": int(ENV.get("STANDBY_PORT", "5432")),
                                "create_replica_methods": ["basebackup"]}}


def admin():
    """Spilo's template has this password without quotes, so that not every one is YAML. Patroni has
    not made users since version 4."""
    if "PGPASSWORD_ADMIN" not in ENV:
        return {}
    return {"users": yaml.safe_load(
        f"{ENV.get('PGUSER_ADMIN', 'admin')}:\n"
        f"  password: {html.escape(ENV['PGPASSWORD_ADMIN'])}\n"
        "  options: [createrole, createdb]\n")}


def password(name, default):
    """Spilo's template escapes it as if it were HTML, and puts it between single quotes."""
    return html.escape(ENV.get(f"PGPASSWORD_{name}", default))


def max_connections():
    """One for each 30 MB of memory."""
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    try:
        with open("/sys/fs/cgroup/memory.max", encoding="ascii") as file:
            memory = min(memory, int(file.read()))
    except (FileNotFoundError, ValueError):  # ValueError: it says "max"
        pass
    return min(max(100, int(memory / 2**20 / 30)), 1000)


def archive_place(version):
    """In S3, if there is one. WAL-E's variable is unknown from 4.1 on."""
    place = ENV.get("WALG_S3_PREFIX")
    if RELEASE < "4.1":
        place = place or ENV.get("WALE_S3_PREFIX")
    if not place and ENV.get("WAL_S3_BUCKET"):
        suffix = ENV.get("WAL_BUCKET_SCOPE_SUFFIX", "")
        place = f"s3://{ENV['WAL_S3_BUCKET']}/spilo/{ENV['SCOPE']}{suffix}/wal/{version}"
    return place


def archive(version):
    """Patroni's settings of `postgresql` for the log's archive, and for replicas."""
    methods = {"create_replica_method": ["basebackup_fast_xlog"],
               "basebackup_fast_xlog": {"command": "/scripts/basebackup.sh", "retries": 2}}
    place = archive_place(version)
    if not place:
        return {**methods, "parameters": {"archive_command": "/bin/true"}}
    folder = ENV.get("WALE_ENV_DIR") or ENV["WALG_ENV_DIR"]
    os.makedirs(folder, exist_ok=True)
    variables = {name: value for name, value in ENV.items() if name.startswith(("AWS_", "WALG_"))}
    variables.update(WALG_S3_PREFIX=place, AWS_S3_FORCE_PATH_STYLE="true")
    for name, value in variables.items():
        with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
            file.write(value)
    program = "wal-g" if RELEASE >= "4.1" or ENV.get("USE_WALG_BACKUP") == "true" else "wal-e"
    return {**methods,
            "parameters": {"archive_command": f'envdir "{folder}" {program} wal-push "%p"'},
            "recovery_conf": {
                "restore_command": f'envdir "{folder}" /scripts/restore_command.sh "%f" "%p"'}}


def generated():
    api_port, port = ENV.get("APIPORT", "8008"), ENV.get("PGPORT", "5432")
    restapi, postgres = connect_addresses(api_port, port)
    standby = ENV.get("PGUSER_STANDBY", "standby")
    group = ENV.get("HUMAN_ROLE", "zalandos")
    binaries = bin_dir()
    archiving = archive(binaries.split("/")[-2])
    return {
        "scope": ENV["SCOPE"],
        "namespace": ENV.get("NAMESPACE", "/service/"),
        "name": socket.gethostname(),
        **dcs(),
        "restapi": {"listen": f"0.0.0.0:{api_port}", "connect_address": restapi},
        "bootstrap": {
            "post_init": f"/scripts/post_init.sh {group}",
            **admin(),
            "initdb": [{"encoding": "UTF8"},
                       {"locale": ENV.get("INITDB_LOCALE", "en_US") + ".UTF-8"},
                       "data-checksums", {"auth-host": "scram-sha-256"}, {"auth-local": "trust"}],
            "dcs": {
                "ttl": 30, "loop_wait": 10, "retry_timeout": 10,
                "maximum_lag_on_failover": 33554432,
                **standby_cluster(),
                "postgresql": {
                    "use_pg_rewind": True, "use_slots": True,
                    "parameters": {
                        "archive_mode": "on", "archive_timeout": "1800s",
                        "wal_level": "hot_standby", "hot_standby": "on", "wal_log_hints": "on",
                        "max_connections": max_connections(), "max_wal_senders": 10,
                        "max_replication_slots": 10, "wal_keep_size": "128MB",
                        "wal_compression": "on", "tcp_keepalives_idle": 900,
                        "tcp_keepalives_interval": 100,
                        "log_line_prefix": "%t [%p]: [%l-1] %c %x %d %u %a %h ",
                        "log_checkpoints": "on", "log_lock_waits": "on",
                        "log_min_duration_statement": 500, "log_autovacuum_min_duration": 0,
                        "log_connections": "on", "log_disconnections": "on",
                        "log_statement": "ddl", "log_temp_files": 0, "track_functions": "all",
                        "checkpoint_completion_target": 0.9, "autovacuum_max_workers": 5,
                        "autovacuum_vacuum_scale_factor": 0.05,
                        "autovacuum_analyze_scale_factor": 0.02}}}},
        "postgresql": {
            "listen": f"*:{port}",
            "connect_address": postgres,
            "data_dir": ENV["PGDATA"],
            "bin_dir": binaries,
            "pgpass": "/run/postgresql/pgpass",
            "use_unix_socket": True,
            "use_unix_socket_repl": True,
            "authentication": {
                "superuser": {"username": ENV.get("PGUSER_SUPERUSER", "postgres"),
                              "password": password("SUPERUSER", "zalando")},
                "replication": {"username": standby,
                                "password": password("STANDBY", "standby")}},
            "callbacks": {"on_role_change": f"/scripts/on_role_change.sh {group}"},
            **archiving,
            # Small where Spilo takes a quarter of the memory: a lab has many members.
            "parameters": {
                **archiving["parameters"],
                "unix_socket_directories": "/run/postgresql",
                "shared_buffers": "32MB", "jit": "off", "ssl": "on",
                "logging_collector": "on", "log_destination": "csvlog",
                "log_directory": "../pg_log", "log_filename": "postgresql-%u.log",
                "shared_preload_libraries": "pg_stat_statements,pgextwlist,set_user,pg_cron,pg_stat_kcache",
                "extwlist.extensions": "btree_gin,btree_gist,citext,hstore,intarray,ltree,pgcrypto,"
                                       "pg_trgm,postgres_fdw,tablefunc,uuid-ossp",
                "ssl_cert_file": ENV["SSL_CERTIFICATE_FILE"],
                "ssl_key_file": ENV["SSL_PRIVATE_KEY_FILE"]},
            "pg_hba": host_rules(standby)},
    }


def crontab():
    return "\n".join([f"PATH={ENV['PATH']}", *yaml.safe_load(ENV["CRONTAB"]), ""])


def main():
    if sys.argv[1:] == ["crontab"]:
        sys.stdout.write(crontab())
        return
    user = yaml.safe_load(ENV.get("SPILO_CONFIGURATION") or "{}")
    if not isinstance(user, dict):
        sys.exit("SPILO_CONFIGURATION is not a mapping")
    print(yaml.safe_dump(merge(generated(), user), sort_keys=False))


if __name__ == "__main__":
    main()
