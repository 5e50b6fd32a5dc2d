using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Hsm;

/// <summary>The spelling of <c>key list --custody shared</c> and <c>key show</c> in earlier versions, with its own JSON.</summary>
internal sealed class HsmKeysCommand : LeafCommand
{
    private readonly Argument<string?> _key = Inputs.Argument<string?>(
        "KEY",
        "Name of one key, or its hash; all keys where left out",
        ArgumentArity.ZeroOrOne
    );
    private readonly SharedKeyListing _listing = new();
    private readonly PageOptions _page = new();

    public HsmKeysCommand()
        : base(
            "keys",
            "List the keys that nodes generated together, or show one with its holders and versions",
            "vaultgrid hsm keys vault"
        ) => Hidden = true;

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_listing.Mine))
            return run.Get(_key) is null
                ? await _listing.ReadAsync(run, _page, null).OrEnd()
                : throw CommandEndedException.Usage("--mine lists all of your keys: it takes no KEY, --limit or --after");
        if (Hash256.TryParse(run.Get(_key), out var hash))
        {
            var key = await SharedKeyLookup.ReadAsync(run, new KeyReference.Shared(hash));
            return HsmText.Key(await SharedKeyLookup.VerifiedAsync(run, key));
        }

        KeyId? name = run.Get(_key) is { } text
            ? KeyId.TryParse(text, out var parsed)
                ? parsed
                : throw CommandEndedException.Usage($"'{text}' is neither a key's name nor a hash")
            : null;
        var query = _page.Read(run, new SharedKeyQuery { Name = name });
        var page = await run.Grid.SharedKeys.ListAsync(query, run.Cancellation).OrEnd();
        if (name is { } asked && page.Items is [var one] && one.KeyId == asked)
        {
            _ = run.Verifier?.CheckName(new KeyReference.Named(asked), one.Key, KeyCustody.Shared).OrEnd();
            return HsmText.Key(await SharedKeyLookup.VerifiedAsync(run, one));
        }

        if (name is not null && page.Items.Count == 0 && query.After is null)
            throw CommandEndedException.Refused(new Refusal(RefusalCode.KeyUnknown, $"the grid has no shared key '{name}'"));
        return _page.More(SharedKeyListing.Table(page), page.Next);
    }
}
