using VaultGrid.Chain;
using static VaultGrid.Grains.Wallets.DepositSenders;

namespace VaultGrid.Grains.Wallets;

/// <summary>What one block tells of who paid its deposits. It is gone through once, however many they are.</summary>
internal sealed class BlockSenders(BlockActivity block)
{
    private ILookup<(string? Transaction, string? Contract, string? To), string?>? _payers;

    /// <summary>Null where there is no more to tell than the transfer's own sender.</summary>
    public ImmutableList<string>? Of(ValueTransfer transfer)
    {
        if (transfer is not { Transaction: { } transaction, Position: not TransferPlaces.Value })
            return null;
        var named = block.SendersOf(transaction).ToList();
        if (transfer.Output is not null)
            return Bounded(named);
        var payers = PayersOf(transfer);
        List<string> callers = named is [var signer, var callee] && callee == transfer.Contract ? [signer] : [.. named, Untold];
        return Bounded([.. payers, .. callers], [.. payers.Take(1), .. callers]);
    }

    // A router may pass on what it took from somebody who neither signed nor called.
    private List<string> PayersOf(ValueTransfer transfer)
    {
        _payers ??= block.Transfers.ToLookup(other => (other.Transaction, other.Contract, other.To), other => other.From);
        List<string> payers = transfer.From is { } last ? [last] : [];
        for (var next = 0; next < payers.Count && payers.Count <= MostSenders; next++)
            payers = [.. payers.Union(_payers[(transfer.Transaction, transfer.Contract, payers[next])].OfType<string>())];
        return payers;
    }
}
