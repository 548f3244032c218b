import Foundation
import TestProcesses
import Testing

/// The program in a copy of examples/gitops, with the real `sops`.
@Suite("A repository with a base and encrypted secrets") struct RepositoryLayoutTests {
    private static let tools = Checkout.root.appending(path: ".build/tools/sops/bin").path
    private static let hasSOPS = FileManager.default.isExecutableFile(atPath: "\(tools)/sops")

    /// Runs a script in a new git repository, and returns everything that it has printed.
    private func run(_ script: String) throws -> String {
        let folder = try Folder()
        let outcome = try Program.shell(
            """
            exec 2>&1
            export HOME="$1" PATH="$3:/usr/bin:/bin"
            matriarch() { "$0" "$@"; }
            cp -R "$2" "$1/repository" && cd "$1/repository" && git init -q . || exit
            \(script)
            """, folder.url.path, Checkout.root.appending(path: "examples/gitops").path, Self.tools)
        return withExtendedLifetime(folder) { outcome.output }
    }

    private static let withKey = """
        age-keygen -o ../key 2>/dev/null
        export SOPS_AGE_KEY_FILE=../key
        sed -i "s/age: .*/age: $(age-keygen -y ../key)/" .sops.yaml

        """

    @Test("a base is read only from the repository")
    func boundary() throws {
        let output = try run(
            """
            cp clusters/base.yaml ../outside.yaml && ln -s ../../outside.yaml clusters/link.yml
            for base in ../../outside.yaml link.yml ../../absent.yaml absent.yaml; do
                sed "s,^extends:.*,extends: $base," clusters/staging.yaml >clusters/.try.yaml
                matriarch validate clusters/.try.yaml 2>&1 | sed -n 's/.*, which //p'
            done
            """)
        #expect(
            output == String(repeating: "is outside of the repository\n", count: 3)
                + "does not exist (as clusters/absent.yaml)\n")
    }

    /// A rule for Kubernetes Secrets left a converted file in plain text, and every command accepted it.
    @Test("a SOPS file with a secret in plain text is refused", .enabled(if: hasSOPS, "needs sops"))
    func plainText() throws {
        let output = try run(
            Self.withKey + """
                echo 'export STAGING_APP_PASSWORD=one' |
                    sops encrypt --encrypted-regex data --input-type dotenv --filename-override clusters/staging.sops.yaml >clusters/staging.sops.yaml
                for command in 'validate --strict' secrets plan; do
                    matriarch $command clusters/staging.yaml >../said 2>&1 || tr -s ' \\n' ' ' <../said | grep -c 'has STAGING_APP_PASSWORD in plain text'
                done
                """)
        #expect(output == "1\n1\n1\n")
    }

    @Test("a plan host gets the base on standard input")
    func standardInput() throws {
        let output = try run(
            """
            git add . && git -c user.name=a -c user.email=a@example.com commit -qm a
            cd clusters && matriarch render staging.yaml --merged >../merged && cd ..
            "$2/../ci/manifest-with-bases" clusters/staging.yaml | matriarch render - --merged | cmp - merged && echo same
            """)
        #expect(output == "same\n")
    }

    @Test(
        "secrets creates and extends a SOPS file, and writes no plain text",
        .enabled(if: hasSOPS, "needs sops"))
    func encrypted() throws {
        let output = try run(
            Self.withKey + """
                # A rule for Kubernetes Secrets must not leave the values in plain text.
                echo '    encrypted_regex: ^(data|stringData)$' >>.sops.yaml
                matriarch secrets clusters/staging.yaml 2>&1 | grep -c 'sops edit clusters/staging.sops.yaml'
                first=$(grep ^STAGING_APP clusters/staging.sops.yaml)
                sed -i 's/^secrets:/&\\n  bi: { env: BI_PASSWORD }/; s/^  roles:/&\\n    bi: { password: { secret: bi } }/' clusters/base.yaml
                matriarch secrets clusters/staging.yaml 2>/dev/null | head -n 1
                grep -cxF "$first" clusters/staging.sops.yaml
                sops decrypt clusters/staging.sops.yaml | sed 's/.*: //' >../values
                wc -l <../values
                grep -rlF -f ../values .
                ls -A clusters | paste -sd ' ' -
                unset SOPS_AGE_KEY_FILE
                matriarch validate clusters
                matriarch secrets clusters/staging.yaml 2>&1 | tr -s ' \\n' ' '
                """)
        #expect(
            output == """
                2
                staging: added bi to clusters/staging.sops.yaml.
                1
                7
                base.yaml mask.sql production.yaml staging.sops.yaml staging.yaml
                production: valid (3 nodes, 3 members)
                staging: valid (3 nodes, 3 members)
                matriarch: clusters/staging.sops.yaml cannot be decrypted (sops: Failed to get the data key required to \
                decrypt the SOPS file.); set SOPS_AGE_KEY_FILE or SOPS_AGE_KEY to an age key that the file is encrypted for\u{20}
                """)
    }

    @Test(
        "a dotenv file, a JSON file and a Kubernetes Secret work too",
        .enabled(if: hasSOPS, "needs sops"))
    func formats() throws {
        let output = try run(
            Self.withKey + """
                rm .sops.yaml && cd clusters && export SOPS_AGE_KEY_FILE=../../key SOPS_AGE_RECIPIENTS=$(age-keygen -y ../../key)
                try() { # FILE TEXT [OPTION]
                    printf "$2" | sops encrypt $3 --filename-override $1 | sed 's/$/\\r/' >$1
                    sed -i "s/^secretsFile:.*/secretsFile: $1/" staging.yaml
                    matriarch secrets staging.yaml 2>&1 | head -n 1 | cut -c 1-70
                }
                try a.env 'STAGING_APP_PASSWORD=one\\n'
                try a.json '{"STAGING_APP_PASSWORD": "one"}'
                try a.yaml 'apiVersion: v1\\nkind: Secret\\nmetadata: {name: a}\\ndata: {STAGING_APP_PASSWORD: b25l}\\n' '--encrypted-regex ^(data|stringData)$'
                try b.yaml 'STAGING_APP_PASSWORD: one\\n' '--encrypted-regex APP'
                """)
        let added = "staging: added authority, backup-key, patroni, replication, superuser \n"
        #expect(
            output == added + added + added
                + "matriarch: b.yaml was not written, because sops would leave STAGING_AU\n")
    }
}
