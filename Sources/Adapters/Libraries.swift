import LibCrypto
import LibCurl
import LibSSH2
import LibYAML

/// The C libraries that this process uses, for comparison with security advisories.
package enum Libraries {
    /// One line for each library, with its name and version.
    package static var text: String {
        """
        libcurl \(HTTPClient.libraryVersion ?? "not installed")
        libssh2 \(SSHConnection.libraryVersion)
        libyaml \(YAMLStream.libraryVersion)
        \(Digest.libraryVersion)

        """
    }
}
