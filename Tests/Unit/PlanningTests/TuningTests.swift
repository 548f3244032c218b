import Testing

@testable import Core

@Suite("Tuning by server size")
struct TuningTests {
    private func values(gibibytes: Int64, disk: Int64, hasSSDs: Bool) -> [String] {
        Tuning.all(
            memory: ByteCount(gibibytes << 30), disk: ByteCount(disk << 30), hasSSDs: hasSSDs
        ).map { "\($0.name)=\($0.value)" }
    }

    @Test("uses the memory and disks of a large server")
    func large() {
        #expect(
            values(gibibytes: 64, disk: 500, hasSSDs: true) == [
                "effective_cache_size=48GB", "maintenance_work_mem=2GB", "work_mem=16MB",
                "max_wal_size=8GB",
                "random_page_cost=1.1", "effective_io_concurrency=200",
            ])
    }

    @Test("raises nothing on a small server with spinning disks")
    func small() {
        #expect(values(gibibytes: 2, disk: 20, hasSSDs: false) == ["effective_cache_size=1536MB"])
    }
}
