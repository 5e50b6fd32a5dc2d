namespace VaultGrid.Enclave;

/// <summary>Where the devices of a TEE are. No option changes them: only the tests' own programs name others.</summary>
/// <param name="Report">This enclave's directory in configfs-tsm.</param>
/// <param name="Attestation">Gramine's directory.</param>
/// <param name="RequestKey">Asks an SNP processor for a key.</param>
internal sealed record TeePlaces(string Report, string Attestation, SevGuest.KeyRequest RequestKey)
{
    public static TeePlaces OfMachine { get; } = new("/sys/kernel/config/tsm/report/vaultgrid", "/dev/attestation", SevGuest.RequestKey);
}
