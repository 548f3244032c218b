extension Step {
    /// Whether this step only renews certificates, keeping their CA, names and lifetime.
    var isRenewal: Bool { (action.task as? GiveCertificates)?.isRenewal == true }
}
