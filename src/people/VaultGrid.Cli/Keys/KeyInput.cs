using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>An existing key on the command line, of any custody or, for a spelling of earlier versions, of one.</summary>
internal sealed class KeyInput(KeyCustody? only = null) : OptionGroup
{
    private const string AnyKey = "The key: NAME, CLUSTER/NAME, the hash of a shared key, or the id or file of a Domain";

    private readonly SharedKeyInput _shared =
        only == KeyCustody.Shared ? new() : new() { Key = { Description = only == KeyCustody.Domain ? DomainInput.Description : AnyKey } };
    private readonly Option<ClusterId> _cluster = Inputs.Cluster().With(required: false, "The key's cluster; the same as CLUSTER/NAME");

    public override IEnumerable<Symbol> Symbols =>
        only switch
        {
            KeyCustody.Shared => _shared.Symbols,
            KeyCustody.Domain => [Key],
            _ => [Key, _cluster],
        };

    private Argument<string> Key => _shared.Key;

    public bool HasClusterOption(Invocation run) => run.IsGiven(_cluster);

    /// <summary>The key's reference; null for the file of a Domain.</summary>
    public KeyReference? Reference(Invocation run)
    {
        var text = PastedText.Trim(run.Get(Key));
        if (HasClusterOption(run))
            return new KeyReference.Named(Inputs.KeyName(text), run.Get(_cluster));
        if (!KeyReference.Parse(text).Is(out var reference, out var refusal))
            return File.Exists(run.Get(Key)) ? null : throw CommandEndedException.Usage($"{refusal.Detail}, or its file");
        return reference is KeyReference.Isolated
            ? throw CommandEndedException.Usage($"no grid knows '{text}'", "'vaultgrid device' uses keys on isolated nodes")
            : reference;
    }

    public Task<Domain> ReadDomainAsync(Invocation run) => DomainInput.ReadAsync(run, PastedText.Trim(run.Get(Key)));

    /// <summary>Finds the key as the grid reports it. Without pins nothing is verified; with them, its name.</summary>
    public async Task<LocatedKey> LocateAsync(Invocation run)
    {
        if (only == KeyCustody.Shared)
            return LocatedKey.Of(await _shared.ReadAsync(run));
        return (only == KeyCustody.Domain ? null : Reference(run)) switch
        {
            KeyReference.Named named => await FindAsync(run, named),
            KeyReference.Shared shared => LocatedKey.Of(await SharedKeyLookup.ReadAsync(run, shared)),
            _ => new LocatedKey(KeyCustody.Domain),
        };
    }

    /// <summary>The same for a command that writes a request, and may have no grid: a name with its cluster isn't looked up here.</summary>
    public async Task<LocatedKey> LocateForRequestAsync(Invocation run) =>
        only is null && Reference(run) is KeyReference.Named { Cluster: { } cluster } named
            ? new LocatedKey(KeyCustody.Copied, cluster, named.Name)
            : await LocateAsync(run);

    /// <summary>The same for a verb that no Domain has; <paramref name="lacking"/> is what a Domain is without.</summary>
    public async Task<LocatedKey> LocateWithPolicyAsync(Invocation run, string lacking)
    {
        var key = await LocateForRequestAsync(run);
        return key.Custody == KeyCustody.Domain
            ? throw CommandEndedException.Usage($"a Domain has no {lacking}", "name a copied, dealt or shared key")
            : key;
    }

    private static async Task<LocatedKey> FindAsync(Invocation run, KeyReference.Named named)
    {
        if (await SharedKeyLookup.AmongSitesAsync(run, named) is { } agreed)
            return await VerifyNameAsync(run, named, LocatedKey.Of(agreed));
        var opened = await KeyDirectory.ForOwnCalls(run.Grid, run.Identity, run.Time).OpenAsync(named, run.Cancellation);
        var found = new List<(LocatedKey Key, KeyReference Reference)>();
        if (opened.Refusal?.Code != RefusalCode.KeyUnknown)
        {
            var key = opened.OrEnd().Description;
            found.Add((new LocatedKey(key.Custody, ((KeyReference.Named)key.Reference).Cluster!.Value, named.Name), key.Reference));
            if (named.Cluster is not null)
                return found[0].Key;
        }

        var shared = await run.Grid.SharedKeys.InUseAsync(named, run.Cancellation);
        if (shared.Refusal?.Code != RefusalCode.CallerRefused)
            found.AddRange(shared.OrEnd().Select(key => (LocatedKey.Of(key), (KeyReference)new KeyReference.Shared(key.Key))));
        return found switch
        {
            [var one] => await VerifyNameAsync(run, named, one.Key),
            [] => throw CommandEndedException.Refused(opened.Refusal!),
            _ => throw SharedKeyLookup.Ambiguous(named, found.Select(each => each.Reference)),
        };
    }

    // A bare name leaves the choice of the cluster to the grid.
    private static async Task<LocatedKey> VerifyNameAsync(Invocation run, KeyReference.Named named, LocatedKey key)
    {
        if (key.Shared is { } shared)
            await SharedKeyLookup.VerifyNameAsync(run, named, shared, null);
        else if (run.Verifier is { } verifier)
        {
            var status = await run.Grid.GetKeyAsync(key.Cluster, key.Name, run.Cancellation).OrEnd();
            _ = verifier.CheckName(named, status.Key, null).OrEnd();
            _ = await verifier.VerifyKeyAsync(key.Cluster, key.Name, status, run.Cancellation).OrEnd();
        }

        return key;
    }
}

/// <summary>The custody of a key, and where to ask about it.</summary>
/// <param name="Custody">Its custody.</param>
/// <param name="Cluster">A cluster that holds it; unset for a Domain.</param>
/// <param name="Name">Its name; unset for a Domain.</param>
/// <param name="Shared">The grid's report of a shared key; null for others.</param>
internal sealed record LocatedKey(KeyCustody Custody, ClusterId Cluster = default, KeyId Name = default, SharedKeyStatus? Shared = null)
{
    public static LocatedKey Of(SharedKeyStatus key) => new(KeyCustody.Shared, key.Holders[0].Node.Cluster, key.KeyId, key);
}
