import Foundation

/// MinIO as the lab's object storage, which `MATRIARCH_LAB_MINIO` selects.
enum MinIO {
    static let isUsed = !(ProcessInfo.processInfo.environment["MATRIARCH_LAB_MINIO"] ?? "").isEmpty

    /// Adds TLS and Object Lock to a manifest that names the lab's object storage.
    static func adapt(_ manifest: String) -> String {
        guard isUsed else { return manifest }
        return manifest.replacing(
            #"endpoint: "http://172.30.0.6:9000""#,
            with:
                #"endpoint: "https://172.30.0.6:9000", caFile: ../store-ca.pem, objectLock: 7 days"#
        )
    }
}
