/// The checks of `verify` that concern logins and parameters.
extension ProblemCode {

    static let checkLogins = Self(
        "check-logins", "Declared roles can log in",
        cause: """
            The check fails if a role that members or Supabase's services use has another password or may not \
            log in, or if the password of a declared role has expired.
            """,
        remedy: """
            Run the command from the message. See `matriarch explain login-refused`.
            """)

    static let checkTuning = Self(
        "check-tuning", "Parameters suit the servers' size",
        cause: """
            This check never fails. It suggests values for the size-dependent parameters that are not set, based \
            on the smallest server that runs a member.
            """,
        remedy: """
            Add the values under `postgres.configuration.postgresql.parameters`, and apply. None of them needs a \
            restart. A parameter that you declare is no longer suggested.
            """)
}
