namespace VaultGrid.Client;

/// <summary>The nonces of earlier payments that are not signed, which transfers of nothing may use up.</summary>
/// <param name="Nonces">The nonces, ascending.</param>
/// <param name="Fee">The most that the chain may take at each, in its coin.</param>
/// <param name="Until">The end of the permission.</param>
public sealed record PaymentGaps(IReadOnlyList<long> Nonces, string Fee, DateTimeOffset Until);
