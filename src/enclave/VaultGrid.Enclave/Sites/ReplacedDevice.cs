namespace VaultGrid.Enclave;

/// <summary>
/// Whether a holder of a key across sites may help repair the share of a device that replaced a lost one. A repair takes only f + 1
/// helpers, so without this check one site's approval and f lying holders would give a share to any device.
/// </summary>
internal static class ReplacedDevice
{
    /// <summary>Checks that the device is one of the version in force, or that a quorum of holders has taken it.</summary>
    /// <param name="device">The device that is to get a share.</param>
    /// <param name="shown">The holders' records of its replacement, as <see cref="CarriedOut"/> writes them; may be empty.</param>
    /// <param name="key">The key.</param>
    /// <param name="part">What this enclave has of it.</param>
    /// <param name="state">What is known.</param>
    public static Outcome<Done> Check(KeyHolder device, ReadOnlyMemory<byte> shown, VaultKey key, Share part, VaultState state)
    {
        if (part.Certified.Version.Holders.Contains(device) || !key.IsAcrossSites(state))
            return default(Done);

        var taken = part
            .Records.Where(own => KeySites.RequestOf(own) is RepairShareRequest asked && new KeyHolder(asked.Node, asked.Device) == device)
            .SelectMany(own => CarriedOut.Read(new PerformCall(own.Request, [], shown)).Is(out var records, out _) ? records : [])
            .Select(SignerOf)
            .Distinct()
            .Count(signer => signer is not null && part.Holders.Contains(signer));
        var needed = part.Key.Parameters.CertificateQuorum;
        return taken >= needed
            ? default(Done)
            : new Refusal(
                RefusalCode.ApprovalQuorum,
                $"{taken} holders show that their sites approved the new device key of {device.Node}; it takes {needed}"
            );
    }

    // Holders are known by their device keys, so the certificate only carries the key.
    private static KeyHolder? SignerOf(ApprovedRecord record) =>
        RoleCertificate.Parse(record.Witness.Span).Is(out var signer, out _)
        && signer.Identity.Node is not null
        && signer.Key.VerifiesStatement(ApprovedRecord.Statement(record.Request.Span, default, record.Time), record.Signature.Span)
            ? CertificateGate.DeviceOf(signer)
            : null;
}
