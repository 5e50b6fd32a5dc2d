namespace VaultGrid.Enclave;

/// <summary>What every live ceremony uses.</summary>
/// <param name="Clock">The enclave's time.</param>
/// <param name="SessionKeys">Opens what was sealed to this enclave.</param>
/// <param name="Keeper">Takes the share when the ceremony is over.</param>
/// <param name="Vault">Keeps the name of a new key for it.</param>
/// <param name="Imports">Says whether an old key may be touched.</param>
/// <param name="Recipients">Says who may be sent a share.</param>
internal sealed record CeremonyParts(
    EnclaveClock Clock,
    SessionKeys SessionKeys,
    ShareKeeper Keeper,
    SealedVault Vault,
    ImportGate Imports,
    RecipientGate Recipients
);
