namespace VaultGrid.Enclave;

/// <summary>
/// Certificates of others, parsed once, judged every time: role, chain, validity, revocation (Enclave/SPEC.md, "Certificates").
/// </summary>
internal sealed class CertificateGate(EnclaveClock clock)
{
    /// <summary>Parsed certificates.</summary>
    public CertificateCache Cache { get; } = new();

    /// <summary>A certificate that counts now.</summary>
    public Outcome<RoleCertificate> Now(
        RoleCertificate certificate,
        CertificateRole role,
        TrustedAuthorities authorities,
        OverdueLists overdue = OverdueLists.Refused
    )
    {
        var begins = certificate.NotBefore;
        var outcome = ChainVerifier.Verify(certificate, role, authorities, TimeFor(certificate), overdue);

        // An overdue list may lack the revocation of a CA, whose word on time would be worth nothing.
        var isCurrent = overdue == OverdueLists.Refused || ChainVerifier.Verify(certificate, role, authorities, begins).Refusal is null;
        if (outcome.Refusal is null && isCurrent)
            clock.Raise(begins);
        return outcome;
    }

    /// <summary>
    /// A certificate that counts now, or did when it ran out: of nodes that need others before theirs can be renewed. Lists may be overdue.
    /// </summary>
    public Outcome<RoleCertificate> NowOrAtItsEnd(RoleCertificate certificate, CertificateRole role, TrustedAuthorities authorities) =>
        certificate.NotAfter < clock.Now
            ? ChainVerifier.Verify(certificate, role, authorities, certificate.NotAfter, OverdueLists.Tolerated)
            : Now(certificate, role, authorities, OverdueLists.Tolerated);

    /// <summary>A member of the own cluster whose certificate counts now.</summary>
    public Outcome<RoleCertificate> MemberNow(ReadOnlySpan<byte> der, VaultState state) =>
        Cache
            .Parse(der)
            .Then(certificate => Now(certificate, CertificateRole.Device, state.Authorities!))
            .Then(certificate => OfCluster(certificate, state))
            .Then(certificate => Member(certificate, state));

    /// <summary>A device of any cluster whose certificate counts now.</summary>
    public Outcome<RoleCertificate> AnyDeviceNow(ReadOnlySpan<byte> der, VaultState state) =>
        Cache.Parse(der).Then(certificate => AnyDeviceNow(certificate, state));

    /// <summary>The same, parsed. Another cluster's CA may be another site's, so its dates don't move this enclave's time.</summary>
    public Outcome<RoleCertificate> AnyDeviceNow(RoleCertificate certificate, VaultState state) =>
        certificate.Cluster == state.Node.Cluster
            ? Now(certificate, CertificateRole.Device, state.Authorities!)
            : ChainVerifier.Verify(certificate, CertificateRole.Device, state.Authorities!, TimeFor(certificate));

    /// <summary>A device of the own cluster whose certificate counted at a record's time.</summary>
    public Outcome<RoleCertificate> DeviceAsOf(ReadOnlySpan<byte> der, VaultState state, DateTimeOffset time) =>
        Cache
            .Parse(der)
            .Then(certificate => ChainVerifier.VerifyAsOf(certificate, CertificateRole.Device, state.Authorities!, time))
            .Then(certificate => OfCluster(certificate, state));

    /// <summary>A device of any cluster whose certificate counted at a record's time.</summary>
    public Outcome<RoleCertificate> AnyDeviceAsOf(ReadOnlySpan<byte> der, VaultState state, DateTimeOffset time) =>
        Cache.Parse(der).Then(certificate => ChainVerifier.VerifyAsOf(certificate, CertificateRole.Device, state.Authorities!, time));

    /// <summary>A device that the record in force admits (Enclave/SPEC.md, "Named enclaves").</summary>
    public static Outcome<RoleCertificate> Member(RoleCertificate device, VaultState state) =>
        state.Admits(DeviceOf(device)) ? device : NotNamed(DeviceOf(device), state);

    /// <summary>
    /// A device that some record has named. Passes if the cluster names no devices yet, and for another cluster, whose records aren't here.
    /// </summary>
    public static Outcome<RoleCertificate> OnceNamed(RoleCertificate device, VaultState state) =>
        !state.NamesDevicesOf(device.Cluster) || state.Devices.Contains(DeviceOf(device)) ? device : NotNamed(DeviceOf(device), state);

    /// <summary>The node and the key of a device certificate.</summary>
    public static KeyHolder DeviceOf(RoleCertificate device) => new(device.Identity.Node!.Value, device.Key.Hash);

    /// <summary>The refusal of a device that the record in force doesn't admit.</summary>
    public static Refusal NotNamed(KeyHolder device, VaultState state) =>
        new(
            RefusalCode.NodeNotMember,
            state.Membership?.DeviceOf(device.Node) is null
                ? $"node {device.Node} is not in the cluster's membership record {state.Membership?.Number ?? 0}"
                : $"membership record {state.Membership.Number} names another device key for node {device.Node} than {device.Device}"
        );

    // What begins a little later than the host's clock says is judged as of then: whether it counts, and so proves that it is later.
    private DateTimeOffset TimeFor(RoleCertificate certificate) =>
        clock.Now is var now && certificate.NotBefore > now && certificate.NotBefore <= clock.Horizon ? certificate.NotBefore : now;

    private static Outcome<RoleCertificate> OfCluster(RoleCertificate certificate, VaultState state) =>
        certificate.Cluster == state.Node.Cluster
            ? certificate
            : new Refusal(
                RefusalCode.NodeForeign,
                $"{certificate} belongs to another cluster than this enclave's, which is {state.Node.Cluster}"
            );
}
