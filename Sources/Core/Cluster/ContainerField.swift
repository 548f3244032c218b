/// A declared property of a container. Decisions match on the case; `name` is only for output and stored notes.
package enum ContainerField: Hashable, Sendable, CustomStringConvertible {
    case image, command, hostname, ports, volumes, healthcheck
    case memory, cpus, sharedMemory, stopGracePeriod
    case fence, logging, startInterval, sysctls, aliases
    case environment(String)
    case label(String)

    /// The manifest key, such as `image` or `environment.LOG_LEVEL`.
    package var name: String {
        switch self {
        case .image: "image"
        case .command: "command"
        case .hostname: "hostname"
        case .ports: "ports"
        case .volumes: "volumes"
        case .healthcheck: "healthcheck"
        case .memory: "memory"
        case .cpus: "cpus"
        case .sharedMemory: "sharedMemory"
        case .stopGracePeriod: "stopGracePeriod"
        case .fence: "fence"
        case .logging: "logging"
        case .startInterval: "healthcheck.startInterval"
        case .sysctls: "sysctls"
        case .aliases: "aliases"
        case .environment(let variable): "environment.\(variable)"
        case .label(let key): "labels.\(key)"
        }
    }

    package var description: String { name }

    /// The name of the environment variable, if the field is one.
    var variable: String? { if case .environment(let name) = self { name } else { nil } }
}
