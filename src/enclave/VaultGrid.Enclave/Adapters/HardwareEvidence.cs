namespace VaultGrid.Enclave;

/// <summary>What a TEE signed for this enclave. It isn't verified: that is for whoever relies on it.</summary>
/// <param name="Report">The report or quote.</param>
/// <param name="Certificates">Certificates that the host gave with it; often none.</param>
internal sealed record HardwareEvidence(OwnReport Report, IReadOnlyList<ReadOnlyMemory<byte>> Certificates);
