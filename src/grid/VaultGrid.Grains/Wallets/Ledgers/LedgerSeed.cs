namespace VaultGrid.Grains.Wallets;

/// <summary>Builds a new ledger's first entries from the database: the account's earlier payments, freezes and deposit addresses.</summary>
internal sealed class LedgerSeed(IWalletStore store, IDepositReplay deposits)
{
    private const int Page = 256;

    private static CancellationToken Never => CancellationToken.None;

    public async IAsyncEnumerable<WalletNote> OfAsync(WalletAccount account)
    {
        await foreach (var entry in PaymentsAsync(account))
            yield return entry;
        foreach (var freeze in await deposits.ListFrozenDepositsAsync())
            yield return freeze;
        await foreach (var address in deposits.ListAddressesAsync())
        {
            yield return address;
            if (await store.FindAccountAsync(WalletNames.OfDepositAddress(account.Name, address.Index), Never) is not { } sweepAccount)
                continue;
            await foreach (var entry in PaymentsAsync(sweepAccount))
                yield return entry;
        }
    }

    /// <summary>Builds entries for the addresses and payments that these legacy journal lines name.</summary>
    public async IAsyncEnumerable<WalletNote> OfAsync(List<WalletNote> lines)
    {
        foreach (var address in lines.OfType<AddressNote>())
            yield return address;
        var writer = new PayoutEntries(store);
        foreach (var (account, id) in lines.OfType<PaymentNote>().Select(line => (line.Account, line.Id)).Distinct())
        {
            await foreach (var entry in EntriesAsync((await store.FindPaymentAsync(account, id, Never)).StillStored(), writer))
                yield return entry;
        }
    }

    private static async IAsyncEnumerable<WalletNote> EntriesAsync(Payment payment, PayoutEntries writer)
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
                await foreach (var entry in EntriesAsync(payment, writer))
                    yield return entry;
            }
        }
    }
}
