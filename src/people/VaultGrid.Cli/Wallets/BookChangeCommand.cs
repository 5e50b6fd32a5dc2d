using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Wallets;

/// <summary>
/// The address book is the list <c>book</c> in the policy of an account's key, and a payee's name is a list of one: this writes the request
/// for the next policy.
/// </summary>
internal sealed class BookChangeCommand : LeafCommand
{
    public const string Book = ListedPayee.Book;
    private const string FirstRule = "permit transfer to book, self";

    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _address = Inputs.Argument("ADDRESS", "The payee's whole address");
    private readonly Argument<string> _payee = Inputs.Argument("PAYEE", "The payee's name or address");
    private readonly Option<string?> _name = Inputs.Optional(
        "--name NAME",
        "What --to calls the payee: up to 24 lower-case letters, digits and hyphens"
    );
    private readonly RequestOptions _request = new();
    private readonly bool _adds;

    public BookChangeCommand(string name, string description, string example, bool adds)
        : base(name, description, example)
    {
        _adds = adds;
        Omit(adds ? [_payee] : [_address, _name]);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var account = await VerifiedAccounts.GetAsync(run, run.Get(_account));
        var name = account.KeyId
            ?? throw CommandEndedException.Usage("the grid has no policy for a user's own key, so its account has no address book");
        var key = await NamedKey.FindAsync(run, account.Clusters[0], name);
        var (inForce, listed) = (key.Policy, key.Policy.Rules?.Addresses ?? []);
        var addresses = _adds ? With(run, account, inForce.Rules) : Without(PastedText.Trim(run.Get(_payee)), account, inForce.Rules);
        if (addresses.Count == listed.Length)
            throw CommandEndedException.Usage(_adds ? "the address book has this payee already" : "the address book has no such payee");
        if (!addresses.Exists(named => named.List == Book))
            throw CommandEndedException.Usage(
                "this is the last payee of the address book",
                "add another first, or change the rules with 'vaultgrid key policy'"
            );

        var next = Ruled(run, inForce, addresses).Following(inForce, keepsRequests: false).OrEnd();
        NewRules.Check(run, next, file: null);
        run.Screen.Progress(
            "note: payments of this key that still wait for approvals when the policy changes are dropped, and can be ordered again"
        );
        if (inForce.Rules is not null)
            run.Screen.Progress("note: 'vaultgrid key payee' keeps them");
        return await _request.WriteChangeAsync(run, account.Clusters[0], new KeyTerms(key.Key, inForce, key.Clusters), next);
    }

    private static KeyPolicy Ruled(Invocation run, KeyPolicy inForce, List<NamedAddress> addresses)
    {
        if (inForce.Rules is { } rules)
        {
            if (!ListedPayee.IsNamedByRule(rules, Book))
                run.Screen.Progress($"note: no rule of the key names the list '{Book}', so enclaves don't enforce it; '{FirstRule}' would");
            return inForce with { Rules = rules.With(addresses, rules.Prices).OrEnd() };
        }

        run.Screen.Progress($"note: the key gets its first rule, '{FirstRule}': none of its accounts signs anything else afterwards");

        // Raw digests would void the rule, so they give way to all that they included of the wallet's chains and enclaves can read.
        return inForce with
        {
            Algorithms =
            [
                .. Enum.GetValues<SigningAlgorithm>()
                    .Where(algorithm => !algorithm.IsRaw() && inForce.Allows(algorithm))
                    .Where(algorithm => algorithm.Family() is not SignOnlyFamily || inForce.Algorithms.Contains(algorithm))
                    .OrderBy(algorithm => algorithm.Name(), StringComparer.Ordinal),
            ],
            Rules = PolicyRules.Create([PolicyRule.Understand(FirstRule).Value], [], addresses, []).OrEnd(),
        };
    }

    private List<NamedAddress> With(Invocation run, WalletAccountStatus account, PolicyRules? rules)
    {
        var listed = rules?.Addresses ?? [];
        if (Spelled(run.Get(_address), account) is not { } address)
        {
            var cause = WrittenAddress.Normalize(run.Get(_address)).Refusal?.Detail ?? "it belongs to another chain";
            throw CommandEndedException.Usage($"the payee is no address on {account.Chain}: {cause}");
        }

        // An address of a test network may be listed in another spelling.
        address = listed.Select(other => other.Address).FirstOrDefault(other => Spelled(other, account) == address) ?? address;
        if (run.Get(_name) is not { } name)
            return [.. listed.Union([new NamedAddress(Book, address)])];
        if (!NamedAddress.TryParse($"{name} {address}", out var named))
            throw CommandEndedException.Usage("--name is a lower-case letter, then up to 23 letters, digits and hyphens");
        if (
            name == Book
            || ListedPayee.IsNamedByRule(rules, name)
            || listed.Any(other => other.List == name && other != named && Spelled(other.Address, account) is not null)
        )
            throw CommandEndedException.Usage($"'{name}' is the name of another payee, or of a list that rules use");
        return [.. listed.Union([new NamedAddress(Book, address), named])];
    }

    // Lists that rules use keep it: one of them may be what forbids it.
    private static List<NamedAddress> Without(string payee, WalletAccountStatus account, PolicyRules? rules)
    {
        var listed = rules?.Addresses ?? [];
        var namesakes = listed.Where(named => named.List == payee).Select(named => Spelled(named.Address, account)).OfType<string>();
        if ((Spelled(payee, account) ?? (namesakes.ToList() is [var only] ? only : null)) is not { } address)
            return [.. listed];
        return [.. listed.Where(named => Spelled(named.Address, account) != address || IsKept(named.List))];

        bool IsKept(string list) => list != Book && ListedPayee.IsNamedByRule(rules, list);
    }

    private static string? Spelled(string address, WalletAccountStatus account) =>
        ChainFamilies.Of(account.Chain).OrEnd().PayeeOn(account.Chain, address);
}
