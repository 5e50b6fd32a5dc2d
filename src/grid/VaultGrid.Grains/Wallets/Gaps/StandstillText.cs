namespace VaultGrid.Grains.Wallets;

/// <summary>Words the alarm of an account that stands still. The text has no figures, since each new text is a new event. Pure.</summary>
internal static class StandstillText
{
    /// <param name="account">The account that stands still.</param>
    /// <param name="nonce">The nonce that the chain takes next.</param>
    /// <param name="blocker">The payment with that nonce, if any has it.</param>
    public static string Of(WalletAccount account, ulong nonce, Payment? blocker)
    {
        var stands = $"'{account.Name}' stands still at nonce {nonce}";
        if (blocker is null)
            return $"{stands}, which no payment has: order any payment, which takes that nonce";

        // Whoever sees this account may lack the right to see the other.
        if (blocker.Account != account.Name)
            return $"{stands}, behind a payment of another account of its address: free that account";
        return $"{stands}, behind payment {blocker.Id}, {ObstacleAndAction(account, blocker)}";
    }

    private static string ObstacleAndAction(WalletAccount account, Payment blocker)
    {
        var reason = blocker.WaitReason()?.Kind;
        if (reason == ReasonKind.ApprovalsMissing && blocker.AwaitedRequest() is { } request)
            return $"which waits for approvals: approve or reject request {request}";
        if (reason == ReasonKind.PossiblyPaid)
            return $"which may have been paid: see 'vaultgrid wallet strangers {account.Name}'";
        if (blocker.LastSigned() is null)
            return $"which is not signed: run 'vaultgrid wallet cancel {account.Name} {blocker.Id}'";
        if (reason == ReasonKind.InsufficientFunds)
            return $"which the balance can't cover: send {blocker.Coin.Symbol} to {account.Address}";

        // Whoever reads the alarm need not be the client whose own call signed the payment.
        var isOwnCall = account.Key is not null && blocker.Versions.All(version => version.RequestId is null);
        var arguments = $"{account.Name} {blocker.Id}{(isOwnCall ? " --by-quorum" : "")}";
        return reason == ReasonKind.Other
            ? $"which blockchain nodes refuse: run 'vaultgrid wallet cancel {arguments}'"
            : $"which no block takes: run 'vaultgrid wallet speed-up {arguments}'";
    }
}
