using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>What the gates of all families look up.</summary>
internal sealed class GateBooks(IGrainFactory grains, IDepositStore deposits, IWalletStore accounts, IRequestPayments payments)
{
    public IDepositStore Deposits => deposits;

    public IWalletStore Accounts => accounts;

    public Task<Outcome<ExtendedPublicKey>> SignerAsync(Spending spending, CancellationToken cancellationToken) =>
        payments.PayerKeyAsync(spending.Request, spending.Policy.KeyId, cancellationToken);

    /// <summary>Those of some accounts that have the signing key. Anybody can claim an address, and nobody screens for a claim.</summary>
    public async Task<Dictionary<string, WalletAccount>> OwnAsync(
        Spending spending,
        IEnumerable<string> names,
        CancellationToken cancellationToken
    )
    {
        var own = new Dictionary<string, WalletAccount>();
        foreach (var name in names.Distinct())
        {
            if (await accounts.FindAccountAsync(name, cancellationToken) is { } account && account.Key == spending.Request.Key)
                own[name] = account;
        }

        return own;
    }

    /// <summary>Null once the accounts have read their ledgers. Until then, a restored database may lack a freeze.</summary>
    public async Task<Refusal?> CatchUpAsync(IEnumerable<string> names, CancellationToken cancellationToken)
    {
        // An account may be waiting for this request. It answers all the same, after its keeper's patience at the latest.
        foreach (var name in names)
        {
            if (await grains.CatchUpAsync(name, cancellationToken) is not { } behind)
                continue;
            var notYet = Spending.NotYet($"the ledger may know of a freeze: {behind.Detail}");
            return behind.Reason?.Remedy == Remedies.Person ? notYet with { Reason = behind.Reason } : notYet;
        }

        return null;
    }

    /// <summary>The deposit, held at the payer, for whose return the wallet has written just this request.</summary>
    public async Task<Movement?> ReturnedAsync(Spending spending, CancellationToken cancellationToken)
    {
        var report = spending.Report;
        if (CallDocument.Is(report.Request.Span) || await accounts.FindPaymentAsync(report.RequestId, cancellationToken) is not { } payment)
            return null;
        if (DepositReturns.DepositOf(payment.Id) is not { } id || payment.Pending() is not { Cancels: false } pending)
            return null;
        if (!PublicBytes.Equal(pending.Request.Span, report.Request.Span))
            return null;
        var payer = (await accounts.FindAccountAsync(payment.Account, cancellationToken)).StillStored();
        var found = await deposits.FindMovementsAsync([id], cancellationToken);
        return found.FirstOrDefault(deposit => deposit.Screening?.Holds() is true && !FrozenFunds.IsSweptOutOfAccount(payer, deposit));
    }
}
