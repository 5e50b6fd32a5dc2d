using VaultGrid.Client.Hosting;

namespace VaultGrid.Client.Testing;

/// <summary>
/// A grid with one EVM chain, in memory. Your backend calls <see cref="Client"/>; your test plays the customers, the administrators and
/// the chain. Nothing moves by itself, so no test has to wait. Safe from any thread.
/// </summary>
/// <remarks>Anybody can compute the private keys of its addresses. Never send real coins to them.</remarks>
public sealed class InMemoryGrid
{
    /// <summary>The name by which rules permit this client's own calls: <c>by backend</c>.</summary>
    public const string ClientName = "backend";

    private readonly MemoryWallet _wallet;
    private readonly InMemoryTransport _transport;

    /// <summary>A grid whose chain is that of a development grid: <c>local</c>, with ETH and USDC.</summary>
    /// <param name="time">The clock by which payments expire; the system's if left out.</param>
    public InMemoryGrid(TimeProvider? time = null)
    {
        _wallet = new MemoryWallet(time ?? TimeProvider.System);
        _transport = new InMemoryTransport(_wallet);
        Client = new VaultGridClient(_transport);
        OwnCalls = new OwnCallWallet(_transport);
    }

    /// <summary>The grid as your backend sees it. What the simulation lacks is refused with <c>input.unsupported</c>.</summary>
    public IVaultGrid Client { get; }

    /// <summary>Pays without people, as far as an account's rules permit <see cref="ClientName"/>.</summary>
    public IOwnCallWallet OwnCalls { get; }

    /// <summary>While true, every call is refused with <c>grid.unavailable</c>.</summary>
    public bool IsAway
    {
        get => _transport.IsAway;
        set => _transport.IsAway = value;
    }

    /// <summary>Adds a token to the chain, for accounts that are opened afterwards.</summary>
    /// <returns>Its contract.</returns>
    public string AddToken(string symbol, int decimals) => Change<string>(wallet => wallet.Chain.AddToken(symbol, decimals));

    /// <summary>Opens an empty account of a new key.</summary>
    /// <param name="name">The name of both.</param>
    /// <param name="rules">
    /// The key's rules (docs/build/rules.md), without lists and groups. A key without any pays what is approved.
    /// </param>
    public WalletAccountStatus AddAccount(string name, params IEnumerable<string> rules) =>
        Change(wallet =>
            wallet.Open(
                new AccountOpening
                {
                    Name = name,
                    Chain = MemoryChain.Name,
                    Cluster = new(1),
                    KeyId = KeyId.Parse(name),
                },
                rules
            )
        );

    /// <summary>Gives an account coins or tokens that it has always had: there is no deposit.</summary>
    /// <param name="account">Its name.</param>
    /// <param name="amount">How much, such as <c>1.5</c>.</param>
    /// <param name="asset">A token's symbol; ETH if left out.</param>
    public void Fund(string account, string amount, string? asset = null) => Change(wallet => wallet.Fund(account, amount, asset));

    /// <summary>Somebody pays a deposit address, or a watched account's own, in a new block. The deposit is <c>seen</c>.</summary>
    /// <param name="address">The address.</param>
    /// <param name="amount">How much, such as <c>1.5</c>.</param>
    /// <param name="asset">A token's symbol; ETH if left out.</param>
    public DepositStatus Deposit(string address, string amount, string? asset = null) =>
        Change(wallet => wallet.Deposit(address, amount, asset));

    /// <summary>The chain loses a deposit that is not final.</summary>
    public void Lose(DepositStatus deposit) => Change(wallet => wallet.Lose(deposit));

    /// <summary>Administrators approve the request of a payment or a batch. It is signed, and sent once those before it are.</summary>
    public void Approve(RequestId request) => Change(wallet => wallet.Approve(request));

    /// <summary>Rejects the request of a payment or a batch as <c>admin/1</c>. What is unsigned of it is dropped.</summary>
    public void Reject(RequestId request, string reason) => Change(wallet => wallet.Reject(request, reason));

    /// <summary>A payment that is in no block yet will end as <c>reverted</c>.</summary>
    public void Revert(string account, string payment) =>
        Change(wallet => wallet.Find(account).Then(found => found.Payments.Revert(payment)));

    /// <summary>Mines a block: all payments that were sent are <c>included</c>.</summary>
    public void Mine() => Change(wallet => wallet.Mine());

    /// <summary>Mines, and makes all blocks final: deposits that were seen are <c>final</c>, and payments that were sent end.</summary>
    public void Settle() => Change(wallet => wallet.Settle());

    // What a test asks for and can't have is the test's mistake, so it throws.
    private T Change<T>(Func<MemoryWallet, Outcome<T>> change)
        where T : notnull => _wallet.InTurn(change).Value;

    private sealed class OwnCallWallet(InMemoryTransport transport) : IOwnCallWallet
    {
        public Task<Outcome<PaymentStatus>> PayAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
            Task.FromResult(transport.Run(wallet => wallet.Find(account).Then(found => found.Payments.PayByOwnCall(order))));
    }
}
