namespace VaultGrid.Grains;

/// <summary>The lowest nonce without a signed transaction, which a signed payment waits for.</summary>
/// <param name="Nonce">The nonce.</param>
/// <param name="Payment">The account's payment that has it; null where it is free, or another account's.</param>
/// <param name="RequestId">The request that administrators approve or reject for that payment.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.blockage.v1")]
public sealed record Blockage([property: Id(0)] ulong Nonce, [property: Id(1)] string? Payment, [property: Id(2)] RequestId? RequestId);
