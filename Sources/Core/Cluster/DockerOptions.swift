/// The options of a container that Matriarch chooses without a manifest key, as declared or as docker shows them.
package struct DockerOptions: Hashable, Sendable, Codable {
    /// The log driver and the limits of its files. Its other options can hold credentials, and are not kept.
    package struct Logging: Hashable, Sendable, Codable, CustomStringConvertible {
        package var driver: String
        package var maxSize: String?
        package var maxFiles: String?

        /// Docker keeps logs forever by default. Log shippers read the files of this driver.
        static let rotating = Logging(driver: "json-file", maxSize: "50m", maxFiles: "3")

        package var description: String {
            driver + (maxSize.map { ", \(maxFiles ?? "1") files of \($0)" } ?? "")
        }
    }

    /// In a declaration, `nil` leaves the logs to the configuration of the server's docker.
    package var logging: Logging?
    /// How often the health check runs while the container starts, in seconds; `nil`: at its usual interval.
    package var startInterval: Int64?
    package var sysctls: [String: String] = [:]
    /// The container's names in its networks, besides those that compose gives to every container.
    package var aliases: [String] = []

    /// With these sysctls, a proxy gives up on a silent peer after 25 seconds instead of 15 minutes. Unlike
    /// TCP_USER_TIMEOUT, they spare a member that responds but does not read, as when a COPY waits for a lock.
    static let fewRetransmissions = ["net.ipv4.tcp_retries2": "6"]

    /// The compose key of `startInterval`, which needs docker 25 and compose 2.21.
    static let startIntervalKey = "start_interval"
}
