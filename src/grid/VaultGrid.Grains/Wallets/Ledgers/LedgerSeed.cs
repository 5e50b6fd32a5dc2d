namespace VaultGrid.Grains.Wallets;

/// <summary>The notes of all that an account did before it had a ledger, read from the database.</summary>
internal sealed class LedgerSeed(IWalletStore store, IDepositStore deposits)
{
    private const int Page = 256;

    private static CancellationToken Never => CancellationToken.None;

    public async IAsyncEnumerable<WalletNote> OfAsync(WalletAccount account)
    {
        await foreach (var note in PaymentsAsync(account))
            yield return note;
        foreach (
            var frozen in await deposits.ListScreenedAsync(account.Name, ScreeningState.Frozen, null, long.MaxValue, int.MaxValue, Never)
        )
            yield return new FreezeNote { Account = account.Name, Deposit = frozen };
        for (
            var after = "";
            await deposits.ListAddressesAsync(account.Name, after, Page, Never) is [.., var last] page;
            after = last.Reference!
        )
        {
            foreach (var address in page.Select(AddressIssuer.NoteOf))
            {
                yield return address;
                if (await store.FindAccountAsync(WalletNames.OfDepositAddress(account.Name, address.Index), Never) is not { } payer)
                    continue;
                await foreach (var note in PaymentsAsync(payer))
                    yield return note;
            }
        }
    }

    /// <summary>The same for what these lines of the journal are about.</summary>
    public async IAsyncEnumerable<WalletNote> OfAsync(List<WalletNote> lines)
    {
        foreach (var address in lines.OfType<AddressNote>())
            yield return address;
        var writer = new PayoutEntries(store);
        foreach (var (account, id) in lines.OfType<PaymentNote>().Select(line => (line.Account, line.Id)).Distinct())
        {
            await foreach (var note in NotesAsync((await store.FindPaymentAsync(account, id, Never)).StillStored(), writer))
                yield return note;
        }
    }

    private static async IAsyncEnumerable<WalletNote> NotesAsync(Payment payment, PayoutEntries writer)
    {
        if (payment.HasEnded())
            yield return await writer.OfAsync([payment]);
        foreach (var version in payment.Versions.Where(version => version.Hash is not null && !payment.HasEnded()))
            yield return await writer.OfAsync([payment], version.Hash);
    }

    private async IAsyncEnumerable<WalletNote> PaymentsAsync(WalletAccount account)
    {
        var writer = new PayoutEntries(store);
        for (var after = 0L; after < account.Payments; after += Page)
        {
            var newestFirst = await store.ListPaymentsAsync(account.Name, after + Page + 1, Page, Never);
            foreach (var payment in newestFirst.Where(payment => payment.Number > after).Reverse())
            {
                await foreach (var note in NotesAsync(payment, writer))
                    yield return note;
            }
        }
    }
}
