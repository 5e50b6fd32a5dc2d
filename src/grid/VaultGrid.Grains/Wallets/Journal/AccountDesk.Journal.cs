using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <content>What the account has the journal note, and what it takes back from there.</content>
internal sealed partial class AccountDesk
{
    private readonly GrainLock _tellings = new();

    /// <summary>Why nothing may be decided now; null where the journal vouches for the account.</summary>
    public Task<Refusal?> HoldAsync(CancellationToken cancellationToken) => _grains.HoldOfAsync(_ledger.Account, cancellationToken);

    /// <summary>Tells of drops once enclaves have noted them: no restore may bring back what a backend has refunded.</summary>
    public Task TellAsync() =>
        _ledger.Account.Untold.IsEmpty
            ? Task.CompletedTask
            : _tellings.TakeAsync(async () =>
            {
                var dropped = await _ledger.FindUntoldAsync(_ledger.Account.Untold);
                if (await _grains.NoteAsync(_ledger.Account, dropped.Select(payment => payment.ToNote())) is null)
                    await _ledger.TellAsync(dropped);
                return true;
            });

    /// <summary>Refuses an answer that would show one of these payments as dropped before that can be relied on.</summary>
    public async Task<Refusal?> UntoldAsync(IEnumerable<Payment> answered)
    {
        await TellAsync();
        return _ledger.Account.Untold.IntersectBy(answered.Select(payment => payment.Id), drop => drop.Id).FirstOrDefault() is { } untold
            ? new Refusal(RefusalCode.GridUnavailable, $"'{untold.Id}' has ended, and no enclave has noted that yet; repeat the call")
            : null;
    }

    public async Task<Outcome<Nothing>> RecoverAsync(ImmutableArray<PaymentNote> notes, CancellationToken cancellationToken)
    {
        // Names are fixed now. Only a key that is gone for good leaves its tokens with their contracts for names.
        if (!(await _writer.TermsAsync(cancellationToken)).Is(out var terms, out var refusal) && refusal.Code.IsRetriable())
            return refusal;
        var assets = _chain.Assets(terms?.Tokens ?? TokenBook.BuiltIn);
        await _ledger.RefreshAsync();
        foreach (var ofId in notes.GroupBy(note => note.Id))
            await RecoverAsync([.. ofId], assets, cancellationToken);
        return Nothing.Value;
    }

    public async Task<Outcome<Nothing>> ExplainChainAsync(CancellationToken cancellationToken)
    {
        await _ledger.Siblings.RefreshAsync();
        return await _onChain.FindUnexplainedAsync(cancellationToken) is { } unexplained ? unexplained : Nothing.Value;
    }

    private async Task RecoverAsync(List<PaymentNote> notes, ChainAssets assets, CancellationToken cancellationToken)
    {
        var decisive = PaymentNotes.Decisive(notes);
        var stored = await _ledger.FindAsync(decisive.Id);
        if (notes.TrueForAll(note => stored.Knows(note)))
            return;
        if (stored?.NeedsBatch() is true)
            _batches.Follow(stored.Batch!);
        if (stored is not null)
            await _signing.CloseRequestAsync(stored, "its payment had gone on before the database went back", cancellationToken);

        // Payouts that share a transaction end together, so such an order of this id has to leave its batch first.
        if (stored?.Batch?.Carrier is { } carrier && !stored.IsOrderOf(decisive))
            await _ledger.ChangeAsync(carrier, current => current.Without(current.Versions[0], "its ids were freed", freesId: true));

        var contract = decisive.Terms!.Contract;
        var asset = assets.UnitOf(contract) ?? new AssetUnit(contract!, 0, contract);
        await _ledger.RecoverAsync(notes, account => decisive.ToPayment(account, asset, _chain.Coin.Unit()));
    }
}
