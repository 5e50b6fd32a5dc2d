using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The list <c>book</c> of a key's policy, on one chain. It is nowhere else, so only the key's administrators change it, and rules that
/// name it are enforced by enclaves.
/// </summary>
internal sealed class AddressBook
{
    private const string List = "book";

    private readonly ChainLink _chain;
    private readonly HashSet<string> _payees;

    public AddressBook(KeyPolicy? policy, ChainLink chain)
    {
        var rules = policy?.Rules;
        var all = rules?.Addresses ?? [];
        var listed = all.SelectMany(named => Spelt(named.Address), (named, address) => named with { Address = address })
            .Distinct()
            .ToList();

        // A list that a rule names is a kind of payee, and no name even while it has one address.
        var names = listed
            .CountBy(named => named.List)
            .Where(list => list.Value == 1)
            .Select(list => list.Key)
            .Except([List, .. rules?.Rules.SelectMany(rule => rule.Beneficiaries) ?? []])
            .ToHashSet();
        (_chain, Exists) = (chain, all.Any(named => named.List == List));
        _payees = policy is null ? [] : [.. PayeeLists.PayeesOf(policy).SelectMany(Spelt)];
        Entries =
        [
            .. listed
                .GroupBy(named => named.Address, named => named.List)
                .Where(lists => lists.Contains(List))
                .Select(lists => new PayeeReport(lists.Key, [.. lists], lists.FirstOrDefault(names.Contains))),
        ];

        string[] Spelt(string address) => chain.Spell(address).Is(out var spelt, out _) ? [spelt] : [];
    }

    /// <summary>False where the policy has no such list.</summary>
    public bool Exists { get; }

    public ImmutableArray<PayeeReport> Entries { get; }

    /// <summary>Who is meant by a name of the book, or by any whole address.</summary>
    public Outcome<PayeeReport> Find(string payee)
    {
        if (Entries.FirstOrDefault(entry => entry.Name == PastedText.Trim(payee)) is { } named)
            return named;
        return _chain.Spell(payee).Is(out var address, out var refusal)
            ? Entries.FirstOrDefault(entry => entry.Address == address) ?? new PayeeReport(address, [], null)
            : new Refusal(RefusalCode.WalletPayee, $"the payee is neither a name of the address book nor an address ({refusal.Detail})");
    }

    /// <summary>True for an address in the book, or in any other list that no forbid names.</summary>
    public bool IsPayee(string address) => _payees.Count > 0 && _chain.Spell(address).Is(out var spelt, out _) && _payees.Contains(spelt);

    /// <summary>True for an address of this chain that the book doesn't have.</summary>
    public bool Lacks(string address) => Find(address).Is(out var found, out _) && found.Lists.IsEmpty;
}
