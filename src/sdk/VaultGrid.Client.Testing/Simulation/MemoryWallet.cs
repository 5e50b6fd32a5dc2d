using VaultGrid.Model.Rules;

namespace VaultGrid.Client.Testing;

/// <summary>The accounts, their chain and their feed. All calls take turns.</summary>
internal sealed class MemoryWallet(TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, MemoryAccount> _accounts = [];

    public TimeProvider Time => time;

    public MemoryChain Chain { get; } = new();

    public MemoryFeed Feed { get; } = new(time);

    public Outcome<T> InTurn<T>(Func<MemoryWallet, Outcome<T>> call)
        where T : notnull
    {
        lock (_gate)
        {
            foreach (var account in _accounts.Values)
                account.Payments.DropExpired();
            return call(this);
        }
    }

    public Outcome<MemoryAccount> Find(string name)
    {
        if (Refusals.CheckName(name) is { } misnamed)
            return misnamed;
        return _accounts.TryGetValue(name, out var account)
            ? account
            : new Refusal(RefusalCode.ResourceUnknown, $"the wallet has no account '{name}'");
    }

    public Outcome<Page<WalletAccountStatus>> ListAccounts(PageQuery query) =>
        Pages.ByName(_accounts.Values.Select(account => account.Status), account => account.Name, query);

    public Outcome<WalletAccountStatus> Open(AccountOpening opening, IEnumerable<string> rules)
    {
        if (Refusals.CheckName(opening.Name) is { } misnamed)
            return misnamed;
        if (opening.Chain is not (MemoryChain.Name or MemoryChain.Id))
            return new Refusal(RefusalCode.ChainUnknown, $"the in-memory grid has only the chain '{MemoryChain.Name}'");
        if (opening is not { OwnKey: null, KeyId: { } key, Cluster: { } cluster })
            return Refusals.Unsupported("accounts without a cluster and a key of the grid");
        if (!DerivationPath.Parse(opening.Path ?? EvmPaths.FirstHardened.ToString()).Is(out var path, out var refusal))
            return refusal;

        var opened = new MemoryAccount(this, opening.Name, cluster, key, path, RulesOf([.. rules]));
        if (_accounts.Values.FirstOrDefault(other => other.Name == opened.Name || other.Address == opened.Address) is not { } known)
            return (_accounts[opened.Name] = opened).Status;
        return known.Name == opened.Name && known.Address == opened.Address
            ? known.Status
            : Refusals.Conflict($"the name or the address is taken by the account '{known.Name}'");
    }

    public Outcome<PaymentStatus> FindPayment(RequestId request) =>
        _accounts.Values.SelectMany(account => account.Payments.All).FirstOrDefault(payment => payment.Status.RequestId == request)
            is { } found
            ? found.Status
            : new Refusal(RefusalCode.ResourceUnknown, $"request {request} is for no payment of the wallet");

    public Outcome<Done> Approve(RequestId request) =>
        FindPayment(request).Then(payment => _accounts[payment.Account].Payments.Approve(request));

    public Outcome<Done> Reject(RequestId request, string reason) =>
        Rejection
            .CheckReason(reason)
            .Then(_ => FindPayment(request))
            .Then(payment => _accounts[payment.Account].Payments.Reject(request, reason));

    public Outcome<Done> Fund(string name, string amount, string? symbol)
    {
        if (
            !Find(name).Is(out var account, out var refusal)
            || !Chain.Find(symbol).Is(out var asset, out refusal)
            || !asset.UnitsOf(amount).Is(out var units, out refusal)
        )
            return refusal;
        Chain.Credit(account.Address, asset, units);
        return default(Done);
    }

    public Outcome<DepositStatus> Deposit(string address, string amount, string? symbol)
    {
        if (
            !WrittenAddress.ReadEthereum(address).Is(out var payee, out var refusal)
            || !Chain.Find(symbol).Is(out var asset, out refusal)
            || !asset.UnitsOf(amount).Is(out var units, out refusal)
        )
            return refusal;
        if (units.IsZero || !_accounts.Values.Any(account => account.Deposits.Watches(payee.ToString())))
            return Refusals.Malformed($"a deposit is more than nothing, to an address that an account watches; {address} got {amount}");
        Chain.AddBlock();
        return Transfer(MemoryChain.AddressOf("customer").ToString(), payee.ToString(), asset, units, MemoryChain.NewHash())!;
    }

    /// <summary>Credits a payee in the newest block. Answers the deposit, if an account has one of it.</summary>
    public DepositStatus? Transfer(string from, string to, MemoryAsset asset, UInt256 amount, string hash)
    {
        Chain.Credit(to, asset, amount);
        return amount.IsZero || from == to
            ? null
            : _accounts.Values.FirstOrDefault(account => account.Deposits.Watches(to))?.Deposits.See(from, to, asset, amount, hash);
    }

    public Outcome<Done> Lose(DepositStatus deposit) => Find(deposit.Account).Then(account => account.Deposits.Lose(deposit.Id));

    public Outcome<Done> Mine()
    {
        Chain.AddBlock();
        foreach (var account in _accounts.Values)
            account.Payments.Include();
        return default(Done);
    }

    public Outcome<Done> Settle()
    {
        _ = Mine();
        Chain.Finalise();
        foreach (var account in _accounts.Values)
        {
            account.Payments.End();
            account.Deposits.Finalise();
        }

        return default(Done);
    }

    private PolicyRules? RulesOf(List<string> rules)
    {
        var tokens = Chain.Assets.Select(asset =>
            PolicyToken.TryParse(asset.Line, out var token)
                ? token
                : throw new InvalidOperationException($"{asset.Symbol} is no token that a policy can name.")
        );
        return rules is [] ? null : PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), [.. tokens], [], []).Value;
    }
}
