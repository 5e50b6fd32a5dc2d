namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>Checks a version that a member tells of, which takes the carrier's authorities and clock.</summary>
/// <returns>The version with the votes that count; null if it did not come out of this ceremony.</returns>
internal delegate CertifiedVersion? VersionCheck(CeremonyMember teller, CertifiedVersion told, KeyEvidence? evidence);
