@testable import Core
import Testing

@Suite("What PgBouncer says of itself")
struct PoolerAnswerTests {
    /// As psql prints the tables of 1.24.1.
    private static func process(paused: String = "no", waiting: Int = 0, longest: Int = 0) -> String
    {
        """
        version
        PgBouncer 1.24.1
        key|value
        active|yes
        paused|\(paused)
        suspended|no
        database|user|cl_active|cl_waiting|cl_active_cancel_req|cl_waiting_cancel_req|sv_active|\
        sv_active_cancel|sv_being_canceled|sv_idle|sv_used|sv_tested|sv_login|maxwait|maxwait_us|\
        pool_mode|load_balance_hosts
        pgbouncer|pgbouncer|1|0|0|0|0|0|0|0|0|0|0|0|0|statement|
        shop|app|7|\(waiting)|0|0|2|0|0|1|0|0|0|\(longest)|312|transaction|
        shop|pgbouncer|0|0|0|0|0|0|0|1|0|0|0|0|0|transaction|

        """
    }

    @Test("is read of both of its processes together")
    func read() throws {
        let text = Self.process(waiting: 2, longest: 4) + Self.process()
        let answer = try PoolerAnswer(text.bytes)
        #expect(answer.version == "1.24.1")
        #expect(answer.words == "16 clients on 8 connections, 2 waiting (longest wait 4 s)")
        #expect(PoolerAnswer(answer.json) == answer)
        #expect(try PoolerAnswer((Self.process(paused: "yes") + Self.process()).bytes).isPaused)
    }

    @Test("names the role and the database whose clients have waited longest")
    func fullPool() throws {
        let writers = Self.process(waiting: 1, longest: 11)
        let readers = Self.process(waiting: 1, longest: 14).replacing("shop|app", with: "wiki|web")
        for text in [writers + readers, readers + writers] {
            let answer = try PoolerAnswer(text.bytes)
            #expect(
                answer.fullPool
                    == "has a full pool: 4 connections in use, and 2 clients waiting for up to 14 s (role web, database wiki)"
            )
        }
    }

    @Test("counts the applications' sessions on the leader, without readers and password lookups")
    func leaderSessions() throws {
        let text = Self.process().replacing("shop|pgbouncer", with: "shop|\(Pooler.role)")
        let answer = try PoolerAnswer((text + text).bytes)
        #expect(answer.leaderSessions == 3 && answer.busyLeaderSessions == 2)
    }

    @Test("has the reason why nobody can log in")
    func refusal() throws {
        let text = Self.process() + Self.process() + "login|FATAL:  a|b\n"
        let answer = try PoolerAnswer(text.bytes)
        #expect(answer.refusal == "FATAL:  a|b")
        let pooler = Pooler(image: ImageReference("p"), nodes: ["db-1"])
        #expect(pooler.trouble(answer.json, on: "db-1") == "refuses logins: FATAL:  a|b")
    }

    /// A pool that was full for 2 to 10 seconds was reported as an outage.
    @Test("does not count a login that timed out in a short queue as refused")
    func shortQueue() throws {
        let login = "login|\(PoolerAnswer.timeout) after 2 s\n"
        let queue = try PoolerAnswer(
            (Self.process(waiting: 9, longest: 4) + Self.process() + login).bytes)
        #expect(queue.loginFailure == nil && queue.fullPool == nil)
        let idle = try PoolerAnswer((Self.process() + Self.process() + login).bytes)
        #expect(idle.loginFailure == "the login timed out after 2 s")
    }

    @Test("has who controls the password lookup, and the number of databases")
    func lookup() throws {
        let tables = Self.process() + Self.process()
        let answer = try PoolerAnswer((tables + "lookup check|untrusted|3\n").bytes)
        #expect(answer.isLookupUntrusted && answer.databases == 3 && answer.refusal == nil)
        #expect(PoolerAnswer(answer.json) == answer)
        #expect(try !PoolerAnswer((tables + "lookup check|trusted|3\n").bytes).isLookupUntrusted)
    }

    @Test("is none of one process alone")
    func half() {
        #expect(throws: AnswerProblem.self) { try PoolerAnswer(Self.process().bytes) }
    }
}
