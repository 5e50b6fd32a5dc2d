using System.Security.Cryptography;

namespace VaultGrid.Client.Testing;

/// <summary>An account's deposit addresses and deposits.</summary>
internal sealed class MemoryDeposits(MemoryAccount account)
{
    private readonly Dictionary<string, DepositAddress> _byReference = [];
    private readonly Dictionary<string, DepositAddress> _byAddress = [];
    private readonly List<DepositStatus> _deposits = [];
    private long? _firstBlock;

    public WatchStatus Status =>
        new()
        {
            Account = account.Name,
            Chain = MemoryChain.Id,
            IsWatched = _firstBlock is not null,
            FirstBlock = _firstBlock,
            Block = _firstBlock is null ? null : Chain.Head.Number,
            Head = _firstBlock is null ? null : Chain.Head.Number,
            FinalBlock = _firstBlock is null ? null : Chain.Final,
        };

    private MemoryChain Chain => account.Wallet.Chain;

    private DateTimeOffset Now => account.Wallet.Time.GetUtcNow();

    public bool Watches(string address) => _byAddress.ContainsKey(address) || (address == account.Address && _firstBlock is not null);

    public WatchStatus Watch()
    {
        _firstBlock ??= Chain.Head.Number + 1;
        return Status;
    }

    public Outcome<Page<DepositAddress>> Issue(AddressOrder order)
    {
        if (order.References.Count is 0 or > AddressOrder.MostReferences)
            return Refusals.Malformed($"an order has 1 to {AddressOrder.MostReferences} references");
        if (order.References.Select(DepositPaths.CheckReference).FirstOrDefault(fault => fault is not null) is { } refusal)
            return refusal;
        Watch();
        return new Page<DepositAddress>(
            [.. order.References.Select(reference => _byReference.GetValueOrDefault(reference) ?? Add(reference))],
            null
        );
    }

    public Outcome<Page<DepositAddress>> ListAddresses(AddressQuery query) =>
        Pages.ByName(
            _byReference.Values.Where(each =>
                (query.Reference ?? each.Reference) == each.Reference
                && each.Address.Equals(query.Address ?? each.Address, StringComparison.OrdinalIgnoreCase)
            ),
            each => each.Reference,
            query
        );

    public Outcome<Page<DepositStatus>> List(DepositQuery query) =>
        query.State is null || DepositStates.All.Contains(query.State)
            ? Pages.NewestFirst(
                _deposits,
                each => (query.State ?? each.State) == each.State && (query.Reference ?? each.Reference) == each.Reference,
                query
            )
            : new Refusal(RefusalCode.PageInvalid, $"state is one of {string.Join(", ", DepositStates.All)}");

    public DepositStatus See(string from, string to, MemoryAsset asset, UInt256 amount, string hash)
    {
        _deposits.Add(
            new DepositStatus
            {
                Id = RandomNumberGenerator.GetHexString(32, lowercase: true),
                Account = account.Name,
                Chain = MemoryChain.Id,
                State = DepositStates.Seen,
                Reference = _byAddress.GetValueOrDefault(to)?.Reference,
                Address = to,
                Asset = asset.Symbol,
                Contract = asset.Contract?.ToString(),
                Amount = asset.Format(amount),
                Units = amount.ToString(),
                Decimals = asset.Decimals,
                Sender = from,
                Hash = hash,
                Position = "0",
                Block = Chain.Head.Number,
                BlockHash = Chain.Head.Hash,
                BlockTime = Now,
                Seen = Now,
                Changed = Now,
            }
        );
        return Move(_deposits.Count - 1, DepositStates.Seen);
    }

    public Outcome<Done> Lose(string id)
    {
        var place = _deposits.FindIndex(each => each.Id == id && each.State == DepositStates.Seen);
        if (place < 0)
            return Refusals.Conflict($"the account '{account.Name}' has no deposit {id} that is only seen");
        var lost = Move(place, DepositStates.Lost);
        var asset = Chain.Find(lost.Asset).Value;
        Chain.Debit(lost.Address, asset, asset.UnitsOf(lost.Amount).Value);
        return default(Done);
    }

    public void Finalise()
    {
        for (var place = 0; place < _deposits.Count; place++)
        {
            if (_deposits[place].State == DepositStates.Seen)
                Move(place, DepositStates.Final);
        }
    }

    private DepositAddress Add(string reference)
    {
        var branch = EvmFamily.Instance.DepositBranchOf(account.Path);
        var issued = Enumerable
            .Range(0, DepositPaths.Attempts)
            .Select(attempt => branch.Child(DepositPaths.IndexOf(account.Address, reference, attempt)))
            .Select(path => new DepositAddress
            {
                Account = account.Name,
                Reference = reference,
                Address = account.AddressAt(path),
                Path = path.ToString(),
                FirstBlock = Chain.Head.Number + 1,
            })
            .First(candidate => !_byAddress.ContainsKey(candidate.Address));
        return _byReference[reference] = _byAddress[issued.Address] = issued;
    }

    private DepositStatus Move(int place, string state)
    {
        var deposit = _deposits[place] = _deposits[place] with
        {
            State = state,
            Changed = Now,
            Finalised = state == DepositStates.Final ? Now : null,
        };
        account.Wallet.Feed.Add($"deposit.{state}", account.Name, new EventData { Deposit = deposit });
        return deposit;
    }
}
