namespace VaultGrid.Grains.Wallets;

/// <summary>Gives a payment no transaction nonce while one of the nodes that must sign it (<see cref="NonceKeepers"/>) is down.</summary>
internal sealed class RequiredSignersOnlineCheck(IGrainFactory grains) : IPaymentCheck
{
    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (!candidate.NeedsNonce)
            return null;
        var missing = await WalletKeepers.MissingAsync(grains, candidate.Version.ReadRequest(), cancellationToken);
        if (missing.Count == 0)
            return null;
        return new Refusal(
            RefusalCode.GridUnavailable,
            $"it is approved, and waits for its keeper {string.Join(" and ", missing)}: "
                + "bring that node back, or cancel the payment and order it under a new id"
        )
        {
            Reason = ReasonKind.KeeperUnavailable,
        };
    }
}
