/// What the leader's server notes of the database once it was prepared. No secrets. The first releases wrote it, too.
struct PreparedDatabase: Codable, Equatable {
    static let note = ServerNote<PreparedDatabase>("state/database.json")

    /// `nil`: its data is gone.
    var database: String?
    /// 1: Supabase's roles could become superuser. 3: rest refuses unfiltered writes, if the image can.
    var revision: Int?
    var roles: [String]?
    var schemas: [String]?
    /// Of the roles that got one.
    var passwords: [String]?
    /// It has what realtime needs.
    var realtime: Bool?
    /// The one that was asked for its libraries.
    var image: String?
    var is_lost: Bool?

    /// The database's name, and a key for each of Supabase's roles that has got a password.
    static func publicSettings(of note: JSONValue) -> [String: String]? {
        let roles = note.texts("passwords").filter(DatabaseText.loginRoleNames.contains)
        return note["database"]?.string.map { name in
            roles.reduce(into: ["database": name.cut(toBytes: 64)]) { $0[$1] = "" }
        }
    }
}

extension DatabaseText {
    /// - Parameter isBeforeImage: the image that it depends on is still to come.
    func prepared(isBeforeImage: Bool = false) -> PreparedDatabase {
        var note = PreparedDatabase(
            database: database, revision: refusesUnfiltered ? 3 : hasSupabase ? 2 : 1)
        guard hasSupabase else { return note }
        note.roles = (Self.loginRoles + Self.groupRoles).map(\.name).sorted()
        note.schemas = Self.schemas.map(\.key)
        note.passwords = rolesWithPassword
        note.realtime = true
        note.image = dependsOnImage && !isBeforeImage ? image.text : nil
        return note
    }

    /// What servers noted of this database and its roles, the oldest first.
    func notes(_ nodes: [ObservedNode]) -> [PreparedDatabase] {
        let wanted = prepared()
        func note(_ revision: Int?, _ realtime: Bool?, _ image: String?) -> PreparedDatabase {
            var note = wanted
            (note.revision, note.realtime, note.image) = (revision, realtime, image)
            return note
        }
        func possible() -> [PreparedDatabase] {
            let images = Set([image] + nodes.flatMap(\.containers).map(\.image)).map(\.text)
            return [note(1, nil, nil), note(2, nil, nil), note(2, true, nil), note(3, true, nil)]
                + images.flatMap { [note(2, true, $0), note(3, true, $0)] }
        }
        return nodes.compactMap { PreparedDatabase.note.content(on: $0, among: possible()) }
            .filter { $0 == note($0.revision, $0.realtime, $0.image) }
            .sorted { $0.revision ?? 0 < $1.revision ?? 0 }
    }

    /// What this database still lacks, or has though nobody wants it any more.
    func lack(of note: PreparedDatabase) -> String? {
        let isForImage = note.image == image.text || !dependsOnImage && note.image == nil
        switch note.revision {
        case 1 where hasSupabase:
            return
                "the role anon and the other API roles can become superuser through extensions such as"
                + " set_user. This step revokes that access"
        case 2 where hasRealtime && note.realtime == nil:
            return
                "the schema, roles and publication for the realtime service are missing. This step also creates"
                + " event triggers that notify the rest service of new tables, and adds the"
                + " extensions to the database's search_path"
        case 2 where refusesUnfiltered:
            return
                "the rest service accepts a DELETE or UPDATE without a filter, which changes"
                + " all rows. After this step it rejects such requests, if the PostgreSQL image"
                + " includes the safeupdate library"
        case 3 where rest != nil && !refusesUnfiltered:
            return
                "the rest service rejects a DELETE or UPDATE without a filter. After this step"
                + " it accepts such requests, which change all rows"
        case _ where isForImage: return nil
        case 3 where refusesUnfiltered:
            return
                "the image may have lacked the safeupdate library. After this step the rest"
                + " service rejects a DELETE or UPDATE without a filter"
        default:
            return
                "newer PostgreSQL images prevent the realtime service from reading the WAL unless its"
                + " output plugin is explicitly allowed. This step allows the plugin"
        }
    }
}
