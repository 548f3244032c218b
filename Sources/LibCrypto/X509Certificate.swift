import CCrypto

/// One certificate. It is never changed once it is made, so threads may share it.
@safe package final class X509Certificate: @unchecked Sendable {
    private let handle: OpaquePointer

    private init(owning handle: OpaquePointer) { unsafe self.handle = unsafe handle }
    deinit { unsafe X509_free(handle) }

    /// Those of a text in PEM, up to the first that is damaged.
    package static func all(in text: String, atMost limit: Int = 16) -> [X509Certificate] {
        let buffer = TextBuffer(text)
        defer { ERR_clear_error() }
        var all: [X509Certificate] = []
        while all.count < limit,
            let read = unsafe PEM_read_bio_X509(buffer.handle, nil, { _, _, _, _ in -1 }, nil)
        {
            unsafe all.append(X509Certificate(owning: read))
        }
        return all
    }

    /// What a new one says.
    package struct Content: Sendable {
        package var name: String
        /// In seconds since the epoch.
        package var life: ClosedRange<Int64>
        /// As openssl's configuration has them: `subjectAltName`, `DNS:localhost`.
        package var extensions: KeyValuePairs<String, String>

        package init(
            name: String, life: ClosedRange<Int64>, extensions: KeyValuePairs<String, String>
        ) {
            (self.name, self.life, self.extensions) = (name, life, extensions)
        }
    }

    /// With a serial number by chance; `nil`: libcrypto does not take something of its content.
    /// - Parameter issuer: `nil`: it signs itself.
    package convenience init?(
        _ content: Content, for key: PrivateKey, issuer: X509Certificate?, signer: PrivateKey
    ) {
        defer { ERR_clear_error() }
        guard let serial = try? randomBytes(8).reduce(UInt64(0), { $0 << 8 | UInt64($1) }),
            let made = unsafe X509_new()
        else { return nil }
        unsafe self.init(owning: made)
        let subject = unsafe X509_get_subject_name(made)
        let name = Array(content.name.utf8.prefix(64))
        let above = unsafe issuer?.handle ?? made
        guard unsafe X509_set_version(made, 2) == 1,
            unsafe ASN1_INTEGER_set_uint64(X509_get_serialNumber(made), serial | 1) == 1,
            unsafe X509_NAME_add_entry_by_txt(
                subject, "CN", MBSTRING_FLAG, name, Int32(name.count), -1, 0) == 1,
            unsafe X509_set_issuer_name(made, X509_get_subject_name(above)) == 1,
            unsafe ASN1_TIME_set(X509_getm_notBefore(made), Int(content.life.lowerBound)) != nil,
            unsafe ASN1_TIME_set(X509_getm_notAfter(made), Int(content.life.upperBound)) != nil,
            unsafe X509_set_pubkey(made, key.handle) == 1
        else { return nil }
        var context = unsafe X509V3_CTX()
        unsafe X509V3_set_ctx(&context, above, made, nil, nil, 0)
        for (name, value) in content.extensions {
            guard let one = unsafe X509V3_EXT_nconf(nil, &context, name, value) else { return nil }
            defer { unsafe X509_EXTENSION_free(one) }
            guard unsafe X509_add_ext(made, one, -1) == 1 else { return nil }
        }
        guard unsafe X509_sign(made, signer.handle, EVP_sha256()) > 0 else { return nil }
    }

    package var pem: String {
        let buffer = TextBuffer()
        unsafe PEM_write_bio_X509(buffer.handle, handle)
        return buffer.text
    }

    /// The same for all certificates of one key.
    package var keyIdentifier: String { unsafe PrivateKey.identifier(of: X509_get0_pubkey(handle)) }

    /// In seconds since the epoch; `nil`: it says something that is no time.
    package var begins: Int64? { unsafe Self.seconds(X509_get0_notBefore(handle)) }
    package var ends: Int64? { unsafe Self.seconds(X509_get0_notAfter(handle)) }

    /// Whether it may sign others.
    package var isAuthority: Bool { unsafe X509_check_ca(handle) == 1 }

    package func isSigned(by other: X509Certificate) -> Bool {
        defer { ERR_clear_error() }
        return unsafe X509_check_issued(other.handle, handle) == X509_V_OK
            && X509_verify(handle, X509_get0_pubkey(other.handle)) == 1
    }

    /// Why the strictest program would refuse it, its dates aside; `nil`: none would.
    /// - Parameter chain: who has signed it, up to the root.
    package func refusal(below chain: [X509Certificate], asServer isServer: Bool) -> String? {
        let (store, context) = unsafe (X509_STORE_new(), X509_STORE_CTX_new())
        defer {
            unsafe X509_STORE_CTX_free(context)
            unsafe X509_STORE_free(store)
            ERR_clear_error()
        }
        for above in chain { unsafe X509_STORE_add_cert(store, above.handle) }
        guard unsafe X509_STORE_CTX_init(context, store, handle, nil) == 1 else {
            return "libcrypto could not check it"
        }
        unsafe X509_STORE_CTX_set_flags(
            context, UInt(X509_V_FLAG_X509_STRICT | X509_V_FLAG_NO_CHECK_TIME))
        unsafe X509_STORE_CTX_set_purpose(
            context, isServer ? X509_PURPOSE_SSL_SERVER : X509_PURPOSE_SSL_CLIENT)
        guard unsafe X509_verify_cert(context) != 1 else { return nil }
        return unsafe String(
            cString: X509_verify_cert_error_string(Int(X509_STORE_CTX_get_error(context))))
    }

    /// Host names and addresses that it is for, as openssl prints them.
    package var names: [String] {
        defer { ERR_clear_error() }
        let index = unsafe X509_get_ext_by_NID(handle, NID_subject_alt_name, -1)
        guard index >= 0 else { return [] }
        let buffer = TextBuffer()
        unsafe X509V3_EXT_print(buffer.handle, X509_get_ext(handle, index), 0, 0)
        var seen: Set<String> = []
        return buffer.text.split(separator: ",").compactMap { entry in
            entry.split(separator: ":", maxSplits: 1).dropFirst().first.map(String.init)
        }.filter { seen.insert($0).inserted }
    }

    private static func seconds(_ time: UnsafePointer<ASN1_TIME>?) -> Int64? {
        guard let epoch = unsafe ASN1_TIME_set(nil, 0) else { return nil }
        defer { unsafe ASN1_TIME_free(epoch) }
        var (days, seconds): (Int32, Int32) = (0, 0)
        guard unsafe ASN1_TIME_diff(&days, &seconds, epoch, time) == 1 else { return nil }
        return Int64(days) * 86_400 + Int64(seconds)
    }
}
