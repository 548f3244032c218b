import CShims
package import Core
import Glibc

/// Runs the program `sops`. Plain text reaches it only through memory, and never through its arguments or a disk.
package struct SOPS {
    /// Why `sops` gave no result, as a clause that follows the file's name.
    package struct Failure: Error, CustomStringConvertible {
        package var description: String
    }

    private static let damaged =
        "it was changed without sops, as by a merge; restore it from git's history"

    private let environment: [String: String]

    /// - Parameter environment: tells `sops` where the age key is.
    package init(environment: [String: String]) { self.environment = environment }

    package func decrypt(_ file: SOPSFile) throws(Failure) -> SecretsFile {
        let arguments = [
            "--decrypt", "--input-type", file.format.rawValue, "--output-type", "json",
            "/dev/stdin",
        ]
        let output = try run(
            arguments, input: file.bytes, failing: "cannot be decrypted",
            advice:
                "set SOPS_AGE_KEY_FILE or SOPS_AGE_KEY to an age key that the file is encrypted for"
        )
        do { return try file.variables(inDecrypted: output) } catch {
            throw Failure(description: error.description)
        }
    }

    /// A new file for the recipients in `.sops.yaml` or `SOPS_AGE_RECIPIENTS`.
    /// - Parameter directory: the file's, from which `sops` searches upward for `.sops.yaml`.
    package func create(
        _ values: [String: Secret], as format: SOPSFile.Format, at path: String,
        in directory: String
    ) throws(Failure) -> SOPSFile {
        func encrypt(_ options: [String]) throws(Failure) -> [UInt8] {
            try run(
                ["--encrypt"] + options + [
                    "--input-type", "json", "--output-type", format.rawValue, "--filename-override",
                    path, "/dev/stdin",
                ], input: Array(SOPSFile.document(of: values).reveal().utf8), in: directory,
                failing: "cannot be created",
                advice:
                    "name the age recipients in a creation rule of .sops.yaml, or in SOPS_AGE_RECIPIENTS"
            )
        }
        let output = try encrypt([])
        // A rule for Kubernetes Secrets leaves every other key in plain text. The option conflicts with other rules.
        let complete =
            (try? Self.checked(output, encrypts: values)).map(\.bytes)
            ?? (try? encrypt(["--encrypted-regex", ".*"]))
        return try Self.checked(complete ?? output, encrypts: values)
    }

    /// The file with more variables. Its recipients, and the lines of its other variables, stay as they are.
    package func add(_ values: [String: Secret], to file: SOPSFile) throws(Failure) -> SOPSFile {
        let copy = try MemoryFile(file.bytes)
        let format = file.format.rawValue
        for (variable, value) in values.sorted(by: { $0.key < $1.key }) {
            let assignment = file.assignment(of: value, to: variable)
            _ = try run(
                [
                    "set", "--input-type", format, "--output-type", format, "--value-stdin",
                    "/dev/fd/3", assignment.index,
                ],
                input: Array(assignment.value.reveal().utf8), editing: copy,
                failing: "cannot be extended",
                advice:
                    "this needs sops 3.11 or later, and an age key that the file is encrypted for")
        }
        return try Self.checked(copy.contents, encrypts: values)
    }

    private static func checked(_ bytes: [UInt8], encrypts values: [String: Secret]) throws(Failure)
        -> SOPSFile
    {
        let file = SOPSFile(bytes)
        guard let file, file.encryptedVariables.isSuperset(of: values.keys) else {
            let plain = Set(values.keys).subtracting(file?.encryptedVariables ?? []).sorted()
            throw Failure(
                description:
                    "was not written, because sops would leave \(plain.joined(separator: ", ")) in plain text;"
                    + " encrypt the file again without encrypted_regex and similar options")
        }
        return file
    }

    private func run(
        _ arguments: [String], input: [UInt8], editing file: MemoryFile? = nil,
        in directory: String = ".",
        failing: String, advice: String
    ) throws(Failure) -> [UInt8] {
        let (input, errors) = (try MemoryFile(input), try MemoryFile([]))
        defer { withExtendedLifetime((input, errors, file)) {} }
        let command = ["sops"] + arguments
        let outputs = CommandOutputs.run(
            [command], in: directory, environment: environment, limit: .seconds(30),
            outputLimit: 8 * SecretsFile.maximumBytes,
            descriptors: .init(
                input: input.descriptor, errors: errors.descriptor, extra: file?.descriptor ?? -1))
        switch outputs[command] ?? .failure(.notRun) {
        case .success(let output): return output
        case .failure(let problem):
            // The message about a file that it cannot parse may quote a line, which need not be encrypted.
            let line = String(decoding: errors.contents, as: UTF8.self).split(separator: "\n").first
            guard
                let said = line?.split(separator: ": ").prefix(
                    line?.contains("config") == true ? 2 : 1)
            else {
                throw Failure(description: "\(failing): \(problem.found); \(problem.advice)")
            }
            let advice = line?.hasPrefix("MAC mismatch") == true ? Self.damaged : advice
            throw Failure(
                description:
                    "\(failing) (sops: \(said.joined(separator: ": ").prefix(200))); \(advice)")
        }
    }
}

/// A file that exists only in memory, for as long as this object does.
private final class MemoryFile {
    let descriptor: Int32

    init(_ bytes: [UInt8]) throws(SOPS.Failure) {
        descriptor = matriarch_memory_file()
        guard descriptor >= 0, unsafe pwrite(descriptor, bytes, bytes.count, 0) == bytes.count
        else {
            throw SOPS.Failure(description: "cannot be passed to sops (error \(errno))")
        }
    }

    deinit { if descriptor >= 0 { close(descriptor) } }

    var contents: [UInt8] {
        lseek(descriptor, 0, SEEK_SET)
        return (try? LocalFiles.read(descriptor, limit: 8 * SecretsFile.maximumBytes)) ?? []
    }
}
