/// Gives a restored copy the `CurrentLogins`.
enum CopyLogins {
    /// The copy's last line before clients may come.
    static let ready = "the copy has the logins of today"
    private static let file = "\(Spilo.paths.volume)/logins.sql"

    /// Lines of a script that put them into the copy's volume, before it starts.
    /// - Parameters:
    ///   - member: the id of a container on that server.
    ///   - closed: roles with rules of access, which a copy does not have.
    ///   - volume: as a word of the shell.
    static func hand(
        from member: String, but closed: [String], to volume: String, by image: String
    ) throws(UnquotableText) -> String {
        """
        \(try CurrentLogins.read(from: member, but: closed, always: true))\
        printf '%s\\n' "$logins" | docker run --rm -i --network none \
        --log-driver none --volume \(volume):\(Spilo.paths.volume) --entrypoint sh \
        \(try ShellWord.quote(image)) -c 'umask 077; cat > \(file)'

        """
    }

    /// For `sh -c`, with the archive program and its arguments. Until the logins are in place, the copy has no
    /// rule that lets anybody in over the network. Postgres takes a child's failure for a crash.
    static let serve = """
        archive=$1 notes=${PGDATA%/*}/backup
        shift 2
        if [ -e \(file) ]; then
          [ -e "$notes-restored.json" ] || is_copy=1 "$archive" restore "$@" || exit
          sed -i 's/^host/#&/' "$notes-hba.conf"
          (
            export PGHOST="$notes-socket"
            until pg_isready -q; do sleep 0.1; done
            if PGOPTIONS=\(Command.ownNames) \
        psql -X -q -w -1 -v ON_ERROR_STOP=1 -v VERBOSITY=terse -U postgres -f \(file) \
        > "$notes-logins.log" 2>&1
            then
              sed -i 's/^#host/host/' "$notes-hba.conf" && kill -HUP $$ && rm \(file)
              echo '\(ready)'
            else
              kill -INT $$
            fi
            exit 0
          ) &
        fi
        exec "$archive" serve "$@"
        """
}
