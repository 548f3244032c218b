import Testing

@testable import Core

@Suite("Certificates that end")
struct CertificateTests {
    @Test("openssl's answer must be read, and TLS that is off is none")
    func read() throws {
        func read(_ text: String) throws -> Reading<Certificate?> {
            .known(try Certificate.read(Array(text.utf8)))
        }
        let late = try read("notAfter=Dec 21 15:00:00 2036 GMT\n")
        #expect(late == .known(Certificate(end: "Dec 21 15:00:00 2036 GMT")))
        let soon = try read("notAfter=Jan  1 15:00:00 2027 GMT\ndue\n")
        #expect(soon == .known(Certificate(end: "Jan  1 15:00:00 2027 GMT", isDue: true)))
        #expect(try read("none\n") == .known(nil))
        #expect(throws: AnswerProblem.self) { try read("psql: error") }
    }
}
