namespace VaultGrid.Client;

/// <summary>The lowest nonce without a signed transaction, which a signed payment waits for.</summary>
/// <param name="Nonce">The nonce.</param>
/// <param name="Payment">The id of the account's payment that has it; left out where it is free, or another account's.</param>
/// <param name="RequestId">The request that administrators approve or reject for that payment.</param>
public sealed record PaymentBlockage(long Nonce, string? Payment = null, RequestId? RequestId = null);
