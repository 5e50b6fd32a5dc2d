using System.Collections.Concurrent;

namespace VaultGrid.Exchange;

/// <summary>
/// Checks events against the exchange's own blockchain nodes. What is expected comes from the ledger, never from the event. Each answer is
/// null where the grid's word counts, as for an account whose settings name no node.
/// </summary>
internal sealed class OwnNodes(IWallet wallet, Database database, IOptions<ExchangeOptions> options) : IDisposable
{
    private static readonly Verdict NoGrid = new(VerdictKind.Pending, "the grid doesn't show the account's address");

    private readonly ConcurrentDictionary<string, string> _addresses = [];
    private readonly Dictionary<string, EventVerifier> _verifiers = options
        .Value.Accounts.Where(account => account.Value.Chain is not null)
        .ToDictionary(account => account.Key, account => new EventVerifier(account.Value.Chain!));

    public async Task<Verdict?> CheckAsync(string account, DepositStatus deposit, CancellationToken cancellationToken)
    {
        if (!_verifiers.TryGetValue(account, out var verifier))
            return CheckWithoutNode(deposit);
        if (
            database.Query($"SELECT address FROM address WHERE customer = {deposit.Reference} AND account = {account}")
            is not [[var address]]
        )
            return new(VerdictKind.Unprovable, $"the ledger has no address of '{deposit.Reference}'");
        var expected = new ExpectedDeposit(address);
        if (options.Value.Accounts[account].GasAccount is { } gas)
        {
            if (await AddressOfAsync(gas, cancellationToken) is not { } gasAddress)
                return NoGrid;
            expected = expected with { GasAccount = gasAddress };
        }

        return await verifier.VerifyDepositAsync(deposit, expected, IsBookedBeside(deposit.Id), cancellationToken);
    }

    public async Task<Verdict?> CheckAsync(Withdrawal withdrawal, PaymentEnd end, CancellationToken cancellationToken)
    {
        if (!_verifiers.TryGetValue(withdrawal.Account, out var verifier))
            return null;
        if (await AddressOfAsync(withdrawal.Payer, cancellationToken) is not { } from)
            return NoGrid;

        // Any try may pay it, also an earlier one that a restore has brought back.
        var ordered = new OrderedPayment(from, withdrawal.To, withdrawal.Amount) { Asset = withdrawal.Asset };
        if (end.Type != EventTypes.PaymentFinal)
            ordered = ordered with { Nonce = withdrawal.Nonce, Coins = withdrawal.Coins };
        var verdict = await verifier.VerifyPaymentAsync(end.Payment, ordered, IsBookedBeside(end.Id), cancellationToken);

        // No chain shows that nothing was signed.
        return verdict.Kind == VerdictKind.Unprovable && end.Type == EventTypes.PaymentDropped ? null : verdict;
    }

    public string[]? CoinsOf(string account, ReadOnlyMemory<byte> document) =>
        _verifiers.GetValueOrDefault(account)?.CoinsOf(document.Span) is [_, ..] coins ? [.. coins] : null;

    /// <summary>The grid could tell one transfer under two ids, so each counts once. To be called within the commit that books.</summary>
    public void Count(string id, Verdict? verdict)
    {
        foreach (var transfer in verdict?.Transfers ?? [])
            database.Execute($"INSERT OR IGNORE INTO transfer VALUES ({transfer}, {id})");
    }

    /// <summary>Its block is lost, and another may have its transfers.</summary>
    public void Uncount(string id) => database.Execute($"DELETE FROM transfer WHERE booking = {id}");

    public void Dispose()
    {
        foreach (var verifier in _verifiers.Values)
            verifier.Dispose();
    }

    // Coin from a contract has one id by a trace and another by the balance, and after a restore the grid may find it the other way.
    private Verdict? CheckWithoutNode(DepositStatus deposit)
    {
        if (deposit.Position.Split(' ')[0] is not (("call" or "balance") and var way))
            return null;
        var (place, other) = ($"{deposit.Address} {deposit.BlockHash}", way == "call" ? "balance" : "call");
        return database.Query($"SELECT id FROM transfer WHERE id = {$"{other} {place}"}") is []
            ? new(VerdictKind.Confirmed, "the grid says so") { Transfers = [$"{way} {place}"] }
            : new(VerdictKind.Unprovable, "coin that contracts paid to this address in this block is credited already");
    }

    private Func<string, Task<bool>> IsBookedBeside(string id) =>
        transfer => Task.FromResult(database.Query($"SELECT id FROM transfer WHERE id = {transfer} AND booking != {id}") is not []);

    // The SDK verifies it against the pins.
    private async Task<string?> AddressOfAsync(string account, CancellationToken cancellationToken)
    {
        if (!_addresses.ContainsKey(account) && (await wallet.GetAccountAsync(account, cancellationToken)).Is(out var found, out _))
            _addresses[account] = found.Address;
        return _addresses.GetValueOrDefault(account);
    }
}
