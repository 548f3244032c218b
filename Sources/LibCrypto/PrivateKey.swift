import CCrypto

/// A key that signs. It is never changed once it is made, so threads may share it.
@safe package final class PrivateKey: @unchecked Sendable {
    let handle: OpaquePointer

    /// On the curve P-256, which every program takes: the same for the same 32 bytes.
    package init?(seed: [UInt8]) {
        guard let first = seed.first, seed.count == 32 else { return nil }
        // SEC 1's ECPrivateKey. Without its first bit the number is below the curve's order.
        let der: [UInt8] =
            [0x30, 0x31, 2, 1, 1, 4, 0x20, first & 0x7f] + seed.dropFirst()
            + [0xa0, 0x0a, 6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7]
        let read = unsafe der.withUnsafeBufferPointer { buffer in
            var next = buffer.baseAddress
            return unsafe d2i_PrivateKey(EVP_PKEY_EC, nil, &next, buffer.count)
        }
        guard let read = unsafe read else { return nil }
        unsafe handle = unsafe read
    }

    /// The first one of a text in PEM; `nil` also for one with a passphrase.
    package init?(pem text: String) {
        let buffer = TextBuffer(text)
        defer { ERR_clear_error() }
        // Without a function it would ask the terminal.
        guard
            let read = unsafe PEM_read_bio_PrivateKey(buffer.handle, nil, { _, _, _, _ in -1 }, nil)
        else { return nil }
        unsafe handle = unsafe read
    }

    deinit { unsafe EVP_PKEY_free(handle) }

    /// PKCS #8, without a passphrase.
    package var pem: String {
        let buffer = TextBuffer()
        unsafe PEM_write_bio_PrivateKey(buffer.handle, handle, nil, nil, 0, nil, nil)
        return buffer.text
    }

    /// Of its public half, as `X509Certificate.keyIdentifier`.
    package var identifier: String { unsafe Self.identifier(of: handle) }

    /// RSA or ECDSA: Postgres can't bind a login to a certificate that another kind of key has signed.
    package var isOfUsualKind: Bool {
        unsafe [EVP_PKEY_EC, EVP_PKEY_RSA].contains(EVP_PKEY_get_base_id(handle))
    }

    /// The beginning of the SHA-256 of its SubjectPublicKeyInfo.
    static func identifier(of key: OpaquePointer?) -> String {
        let buffer = TextBuffer()
        if unsafe key != nil { unsafe i2d_PUBKEY_bio(buffer.handle, key) }
        return Digest.sha256(buffer.bytes).prefix(16).hexadecimal
    }
}

/// What libcrypto reads from, and writes to.
@safe final class TextBuffer {
    let handle: OpaquePointer?

    init(_ text: String = "") {
        unsafe handle = BIO_new(BIO_s_mem())
        precondition(unsafe handle != nil, "libcrypto is out of memory")
        unsafe BIO_write(handle, text, Int32(clamping: text.utf8.count))
    }

    deinit { unsafe BIO_free(handle) }

    /// Takes them out.
    var bytes: [UInt8] {
        var bytes = [UInt8](repeating: 0, count: unsafe BIO_ctrl_pending(handle))
        unsafe BIO_read(handle, &bytes, Int32(clamping: bytes.count))
        return bytes
    }

    var text: String { String(decoding: bytes, as: UTF8.self) }
}
