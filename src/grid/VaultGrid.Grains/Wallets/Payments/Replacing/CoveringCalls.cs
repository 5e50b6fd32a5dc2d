namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Has replacements signed under the own call that signed their payment. A payment keeps only the call's id, since the request history
/// has its bytes. Only enclaves verify the call.
/// </summary>
internal sealed class CoveringCalls(WalletSigningRequests requests, TimeProvider time)
{
    /// <summary>The id of a call for this transaction that covers replacements; null for any other bytes.</summary>
    public static RequestId? IdOf(ReadOnlyMemory<byte> call, PaymentVersion signed) => Read(call, signed)?.Id;

    /// <summary>The replacement under the payment's newest covering call; null if that is gone, has ended or has a lower ceiling.</summary>
    public async Task<PaymentVersion?> CoverAsync(Payment payment, PaymentVersion replacement, CancellationToken cancellationToken)
    {
        if (payment.Versions.LastOrDefault(version => version.CoveringCall is not null) is not { } called)
            return null;
        var filed = await requests.FindStoredAsync(called.CoveringCall!.Value, cancellationToken);
        if (filed.Report?.Request is not { } call || !(Read(call, called)?.FeeCeiling >= replacement.FeeCeiling))
            return null;
        var covered = PaymentTerms.Under(called with { Request = call }, replacement);
        return time.GetUtcNow() < covered.Expires ? covered : null;
    }

    private static SignRequest? Read(ReadOnlyMemory<byte> call, PaymentVersion signed) =>
        OwnCallReader.RequestFor(signed, call) is { FeeCeiling: not null } request ? request : null;
}
