using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <content>What the account takes back from the journal of 0.4.0, which has no signed bytes.</content>
internal sealed partial class AccountDesk
{
    private async Task<Outcome<RecoveredAccountReport>> RecoverAsync(List<PaymentNote> notes, CancellationToken cancellationToken)
    {
        // Names are fixed now. Only a key that is gone for good leaves its tokens with their contracts for names.
        if (!(await _writer.TermsAsync(cancellationToken)).Is(out var terms, out var refusal) && refusal.Code.IsRetriable())
            return refusal;
        var assets = _chain.Assets(terms?.Tokens ?? TokenBook.BuiltIn);
        var fates = new List<PaymentFate>();
        foreach (var ofId in notes.GroupBy(note => note.Id).OrderBy(ofId => JournalPayments.Decisive(ofId).Number))
        {
            var stored = await _ledger.FindAsync(ofId.Key);
            if (ofId.All(note => stored.Knows(note)))
                continue;
            await RecoverAsync(stored, [.. ofId], assets, cancellationToken);
            fates.Add(JournalPayments.Decisive(ofId).Fate);
        }

        var sent = fates.Count(fate => fate == PaymentFate.Sent);
        return new RecoveredAccountReport(_ledger.Account.Name, sent, fates.Count - sent, Addresses: 0);
    }

    private async Task RecoverAsync(Payment? stored, List<PaymentNote> notes, ChainAssets assets, CancellationToken cancellationToken)
    {
        var decisive = JournalPayments.Decisive(notes);
        if (stored is not null)
            await CloseOverruledAsync(stored, cancellationToken);

        // Payouts that share a transaction end together, so such an order of this id has to leave its batch first.
        if (stored?.Batch?.Carrier is { } carrier && !stored.IsOrderOf(decisive))
            await _ledger.ChangeAsync(carrier, current => current.Without(current.Versions[0], "its ids were freed", freesId: true));

        var contract = decisive.Terms!.Contract;
        var asset = assets.UnitOf(contract) ?? new AssetUnit(contract!, 0, contract);
        await _ledger.RecoverAsync(notes, account => decisive.ToPayment(account, asset, _chain.Coin.Unit()));
    }
}
