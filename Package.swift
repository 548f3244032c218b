// swift-tools-version: 6.3.1
import PackageDescription

// A newer compiler's warnings must not stop a user's build. CI sets this variable, and contributors can.
let warnings: [SwiftSetting] =
    Context.environment["MATRIARCH_WARNINGS_AS_ERRORS", default: ""].isEmpty
    ? [] : [.treatAllWarnings(as: .error)]

// One setting list for every Swift target: language mode 6 comes with the tools version.
let strict: [SwiftSetting] =
    [
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("InternalImportsByDefault"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("InferIsolatedConformances"),
        .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
        .strictMemorySafety(),
        // These options are here, so that `make`, `swift build` and `swift test` share one incremental build. Each
        // batch parses its whole module again, so a few large batches take less time than many small ones.
        .unsafeFlags(
            ["-driver-batch-size-limit", "200", "-index-ignore-system-modules"],
            .when(configuration: .debug)),
    ] + warnings

/// Tests of a release build run what is shipped, optimised, from code that only calls it: that code
/// compiles in a third of the time as it stands. No module waits for one of tests, so none is written ahead.
let plain =
    strict + [
        .unsafeFlags(["-Onone"], .when(configuration: .release)),
        .unsafeFlags(["-no-emit-module-separately-wmo"]),
    ]

func library(
    _ name: String, _ dependencies: [Target.Dependency], plugins: [Target.PluginUsage] = []
) -> Target {
    .target(name: name, dependencies: dependencies, swiftSettings: strict, plugins: plugins)
}

/// Tests of one library, or of one folder of `Core`.
func tests(
    of subject: String, _ dependencies: [Target.Dependency], resources: [Resource] = [],
    excluding excluded: [String] = []
) -> Target {
    .testTarget(
        name: "\(subject)Tests", dependencies: ["TestProcesses"] + dependencies,
        path: "Tests/Unit/\(subject)Tests", exclude: excluded, resources: resources,
        swiftSettings: plain)
}

/// What a simulated world is made of: everything but the adapters, which it stands in for.
let simulation: [Target.Dependency] = [
    "Core", "TestCluster", .product(name: "ArgumentParser", package: "swift-argument-parser"),
]

let package = Package(
    name: "matriarch",
    products: [.executable(name: "matriarch", targets: ["matriarch"])],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2")
    ],
    targets: [
        // C libraries. `make deps` installs them.
        .systemLibrary(
            name: "CLibYAML", path: "Sources/CYAML", pkgConfig: "yaml-0.1",
            providers: [.apt(["libyaml-dev"])]),
        // Its header alone: CShims/curl.c loads the library when it is needed.
        .systemLibrary(name: "CCurl"),
        .systemLibrary(
            name: "CSSH2", pkgConfig: "libssh2", providers: [.apt(["libssh2-1-dev"])]),
        .systemLibrary(
            name: "CCrypto", pkgConfig: "libcrypto", providers: [.apt(["libssl-dev"])]),
        .target(name: "CShims", dependencies: ["CSSH2", "CCurl"]),

        // One safe wrapper a library.
        library("LibYAML", ["CLibYAML"]),
        library("LibCurl", ["CCurl", "CShims"]),
        library("LibSSH2", ["CSSH2", "CShims"]),
        library("LibCrypto", ["CCrypto"]),
        library("LibInet", []),
        tests(of: "LibYAML", ["LibYAML"]),
        tests(of: "LibCurl", ["LibCurl", "TestWebServer"]),
        tests(of: "LibCrypto", ["LibCrypto"]),

        // Manifest, observation, planning, execution, reports: all but the world itself.
        library("Core", ["LibYAML", "LibCrypto", "LibInet"], plugins: ["EmbedFiles"]),
        .plugin(name: "EmbedFiles", capability: .buildTool(), path: "Sources/EmbedFiles"),
        tests(of: "Cluster", ["Core"]),
        tests(of: "Import", ["Core", "TestCluster"]),
        tests(of: "Manifest", ["Core", "LibYAML"], resources: [.copy("Scenarios")]),
        tests(of: "Rendering", ["Core", "TestCluster"], resources: [.copy("Golden")]),
        tests(
            of: "Planning", ["Core", "LibCrypto", "TestCluster"], excluding: ["Golden", "Impact"]),
        tests(of: "RemoteCommands", ["Core", "TestSSHServer"]),
        tests(of: "Observation", ["Core", "LibYAML"], resources: [.copy("Fixtures")]),
        tests(of: "Execution", ["Core", "TestCluster"]),
        tests(of: "Reporting", ["Core", "LibCrypto", "TestCluster"]),

        // The world: SSH and HTTP.
        library(
            "Adapters",
            ["Core", "LibSSH2", "LibCurl", "LibCrypto", "LibYAML", "CShims"]),
        tests(of: "SSHConfiguration", ["Core", "LibCrypto"]),
        tests(
            of: "Adapters",
            [
                "Adapters", "Core", "LibSSH2", "LibCurl", "LibCrypto", "CShims",
                "TestWebServer", "TestSSHServer",
            ]),

        // Programs that tests run, and threads for tests that wait for them.
        .target(name: "TestProcesses", path: "Tests/Support/TestProcesses", swiftSettings: strict),
        // Clusters as declared, and servers that match them, for tests.
        .target(
            name: "TestCluster", dependencies: ["Core", "LibCrypto"],
            path: "Tests/Support/TestCluster",
            swiftSettings: strict),
        // A real sshd for tests, and a way to it that can be cut.
        .target(
            name: "TestSSHServer",
            dependencies: ["Adapters", "Core", "TestProcesses"],
            path: "Tests/Support/TestSSHServer", exclude: ["agent.py", "rude.py", "ssh.py"],
            swiftSettings: strict),
        // A misbehaving web server for tests.
        .target(
            name: "TestWebServer", dependencies: ["TestProcesses"],
            path: "Tests/Support/TestWebServer", exclude: ["server.py"],
            swiftSettings: strict),
        .executableTarget(
            name: "matriarch",
            dependencies: [
                "Core", "Adapters", "LibCrypto", "LibSSH2", "CShims",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ],
            swiftSettings: strict),
        // The program as a process: streams, exit codes, files.
        tests(
            of: "Program", ["matriarch", "Adapters", "Core", "TestSSHServer", "TestWebServer"],
            excluding: ["ten-mistakes.yaml"]),
        // Times the planner alone; `make bench` runs it.
        .executableTarget(
            name: "planning-bench", dependencies: ["Core", "TestCluster"],
            path: "Tests/Bench/PlanningBench", swiftSettings: strict),
        // The program against real servers. Needs the lab: `make lab-test`.
        .testTarget(
            name: "LabTests", dependencies: ["CLockstep", "LibYAML", "TestProcesses"],
            path: "Tests/Drills", swiftSettings: plain),
        .target(name: "CLockstep", path: "Tests/Lab/CLockstep"),
        // What every parser promises of every input; and the kept inputs, held to it.
        .target(
            name: "FuzzProperties",
            dependencies: ["Core", "LibYAML"],
            path: "Tests/Fuzz/Properties", swiftSettings: strict),
        tests(of: "Fuzz", ["FuzzProperties"]),
        // Plans performed in a simulated world, by seed: `make simulate`.
        .executableTarget(
            name: "simulate", dependencies: simulation, path: "Tests/Simulation",
            exclude: ["README.md", "mutants.md"], swiftSettings: strict),
        tests(of: "Simulation", ["simulate"] + simulation),
    ]
)

// Inputs made up by coverage. libFuzzer has its `main`: only `make fuzz` can link it.
if Context.environment["MATRIARCH_FUZZ"] != nil {
    package.targets.append(
        .executableTarget(
            name: "fuzz", dependencies: ["FuzzProperties"], path: "Tests/Fuzz/Driver",
            swiftSettings: strict))
}
