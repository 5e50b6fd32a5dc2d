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
            return $"{stands}, which no filler could take: order a payment with --keep-place, which takes that nonce";

        // Whoever sees this account may lack the right to see the other.
        if (blocker.Account != account.Name)
            return $"{stands}, behind a payment of another account of its address: free that account";
        return $"{stands}, behind payment {blocker.Id}, {ObstacleAndAction(account, blocker)}";
    }

    private static string ObstacleAndAction(WalletAccount account, Payment blocker)
    {
        var (reason, payment) = (blocker.WaitReason(), $"{account.Name} {blocker.Id}");
        if (reason?.Kind == ReasonKind.PossiblyPaid)
            return $"which may have been paid: see 'vaultgrid wallet strangers {account.Name}'";
        if (reason?.Kind == ReasonKind.Frozen && blocker.Pending() is { } replacement && blocker.IsUnderOwnCall(replacement))
            return "whose replacement a freeze holds up: have the quorum lift the freeze, or if only the client is frozen, "
                + $"run 'vaultgrid wallet {(replacement.Cancels ? "cancel" : "speed-up")} {payment} --by-quorum'";
        if (reason?.Kind == ReasonKind.Frozen && blocker.Versions is [.., { RequestId: null, Hash: not null }])
            return $"which a freeze keeps from being sent: have the quorum lift the freeze, or run 'vaultgrid wallet stop {payment}'";
        if (reason?.Kind == ReasonKind.Frozen)
            return "which a freeze holds up: have the quorum lift the freeze";
        if (reason?.Kind == ReasonKind.InsufficientFunds)
            return $"which the balance can't cover: send {blocker.Coin.Symbol} to {account.Address}";
        if (reason?.Kind == ReasonKind.ApprovalsMissing && blocker.IsStopped())
            return $"which was stopped: approve its cancellation, request {blocker.AwaitedRequest()}";
        if (reason?.Kind == ReasonKind.ApprovalsMissing)
            return $"which waits for approvals: approve or reject request {blocker.AwaitedRequest()}";

        if (blocker.IsStopped())
            return $"which was stopped: 'vaultgrid wallet status {payment}' says what its cancellation needs";

        // Its signer may have broadcast it, and a backend refunds a cancelled payment.
        if (blocker.NeedsCaller())
            return $"which waits for its caller: submit its signature, or if nobody has signed it, run 'vaultgrid wallet cancel {payment}'";

        // Cancelling abandons a payment that may be signed, and a gap filler would only be ordered again.
        if (blocker is { Order: not null, Versions: [{ Hash: null, MayBeSigned: false }] })
            return $"which is not signed ({reason?.Name}): wait, or run 'vaultgrid wallet cancel {payment}'";
        if (!NeedsHigherFee(blocker))
            return $"which is held up ({reason?.Name}): 'vaultgrid wallet status {payment}' says what it needs";

        var needsQuorum = account.Key is not null && NeedsNewOwnCall(blocker);
        var subject = blocker.LastSigned()!.Cancels ? "whose cancellation" : "which";
        return $"{subject} no block takes: run 'vaultgrid wallet speed-up {payment}{(needsQuorum ? " --by-quorum" : "")}', "
            + "with a higher --fee-ceiling if the command asks for one";
    }

    // Whoever reads the alarm need not be the client that could make such a call.
    private static bool NeedsNewOwnCall(Payment payment) =>
        payment.Pending() is { RequestId: null } || payment.Versions.All(version => version is { RequestId: null, CoveringCall: null });

    private static bool NeedsHigherFee(Payment payment) =>
        payment.CanBeSent()
        && payment.Pending()?.RequestId is null
        && payment.WaitReason()?.Kind
            is ReasonKind.Underpriced
                or ReasonKind.InProgress
                or ReasonKind.NotReplaced
                or ReasonKind.CallerSignature;
}
