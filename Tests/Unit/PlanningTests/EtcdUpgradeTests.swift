@testable import Core
import Testing

/// From one version of etcd to another, and what must not be tried.
@Suite struct EtcdUpgradeTests {
    @Test("what a tag does not tell must stop nothing")
    func unknown() {
        for text in ["etcd", "etcd:v3", "registry:5000/etcd", "etcd:v3.5.x", "etcd@sha256:3.5.1"] {
            #expect(EtcdUpgrade.Version(ImageReference(text)) == nil, "\(text)")
        }
        #expect(EtcdUpgrade.Version(ImageReference("r:5000/etcd:3.5.7-arm64@sha256:0"))?.patch == 7)
    }
}
