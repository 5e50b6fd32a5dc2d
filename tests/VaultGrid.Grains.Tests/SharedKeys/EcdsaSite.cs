using System.Security.Cryptography;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>
/// One cluster for <c>ecdsa</c> keys. It prepares nothing, hedges late and keeps no penalty, so a test decides who signs.
/// </summary>
public sealed class EcdsaSite : IAsyncLifetime
{
    internal VaultSite Site { get; private set; } = null!;

    internal LostMessages Way { get; } = new();

    internal int Nodes { get; init; } = 7;

    public async ValueTask InitializeAsync() =>
        Site = await VaultSite.StartClustersAsync(
            1,
            Nodes,
            Way.Attach,
            ("VaultGrid:Grains:SharedKeys:HedgeAfter", "00:00:10"),
            ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:25"),
            ("VaultGrid:Grains:SharedKeys:Deadline", "00:00:28"),
            ("VaultGrid:Grains:SharedKeys:Grudge", "00:00:00"),
            ("VaultGrid:Grains:SharedKeys:Pool", "0")
        );

    public ValueTask DisposeAsync() => Site?.DisposeAsync() ?? default;

    /// <summary>Does something while only these nodes take part in sessions.</summary>
    internal async Task<T> WithOnlyAsync<T>(IEnumerable<NodeId> nodes, Func<Task<T>> act)
    {
        Way.IsDown = node => !nodes.Contains(node);
        try
        {
            return await act();
        }
        finally
        {
            Way.IsDown = null;
        }
    }
}

/// <summary>An <c>ecdsa</c> key of a site's first nodes.</summary>
internal sealed record EcdsaKey(VaultSite Site, Hash256 Hash, KeyPolicy Policy, NodeId[] Holders)
{
    public const string Path = "m/0/7";

    public static async Task<EcdsaKey> GenerateAsync(
        VaultSite site,
        int n,
        int f,
        Func<KeyPolicy, KeyPolicy>? change = null,
        KeyKind kind = KeyKind.Ecdsa
    )
    {
        NodeId[] holders = [.. site.Enclaves.Take(n).Select(enclave => enclave.Node)];
        var (request, policy) = site.GenerateShared($"key-{RandomIds.Next():N}"[..16], kind, holders);
        policy = change?.Invoke(policy) ?? policy;
        var done = await site.DoAsync(
            request with
            {
                Holders = HolderSet.Of(holders, f).Value,
                FirstPolicy = policy.Hash(),
            },
            policy.ToUtf8()
        );
        return new EcdsaKey(site, done.Key!.Value, policy, holders);
    }

    /// <summary>Every pair of these nodes.</summary>
    public static IEnumerable<NodeId[]> Pairs(NodeId[] nodes) =>
        nodes.SelectMany((first, place) => nodes.Skip(place + 1).Select(second => new[] { first, second }));

    /// <summary>A request to sign something, by default a random digest.</summary>
    public SignRequest Request(SigningSubject? subject = null) =>
        Site.Admins.Sign(Hash, Policy, subject ?? new SigningSubject.Digest(new Hash256(RandomNumberGenerator.GetBytes(32))), Path);

    public async Task<SharedKeyStatus> StatusAsync() => (await Site.Grid.SharedKeys.GetAsync(Hash, VaultSite.Cancellation)).Value;
}
