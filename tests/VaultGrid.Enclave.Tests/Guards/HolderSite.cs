using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Five enclaves of one cluster that the tests of a class have in common: four hold keys, each test its own, and one knows none of them.
/// </summary>
public sealed class HolderSite : IAsyncLifetime
{
    private int _names;

    /// <summary>The name of nothing.</summary>
    internal static Hash256 Unknown { get; } = Hash256.Sha256([0]);

    internal static string[] Holders { get; } = ["1/1", "1/2", "1/3", "1/4"];

    internal SharedGrid Shared { get; private set; } = null!;

    internal TestGrid Grid => Shared.Grid;

    internal TestNode Holder => Shared["1/1"];

    /// <summary>The holder that <see cref="MissedAsync"/> leaves out.</summary>
    internal TestNode Away => Shared["1/4"];

    internal TestNode Outsider => Shared["1/5"];

    internal ReadOnlyMemory<byte>[] Admins => [.. Grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))];

    public async ValueTask InitializeAsync() => Shared = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 5);

    public ValueTask DisposeAsync() => Shared.DisposeAsync();

    internal string NextName() => $"key-{++_names}";

    /// <summary>The ceremony for a key of a new name.</summary>
    internal TestCeremony Generate(KeyKind kind = KeyKind.FrostSecp256k1, params KeyGrant[] permissions) =>
        Shared.Generate(kind, policy: Shared.Policy(kind, NextName(), permissions: permissions), nodes: Holders);

    internal TestCeremony Refresh(TestCeremony key) => Shared.Refresh(key.Certified, Shared.RefreshRequest(key.Certified));

    /// <summary>Runs a ceremony without one holder, who is told what came of it and misses its share.</summary>
    internal async Task<TestCeremony> MissedAsync(TestCeremony ceremony)
    {
        ceremony.Silent.Add("1/4");
        await ceremony.RunAsync();
        await Away.AskAsync(new LearnVersionCall(ceremony.Certified, ceremony.Evidence, default, []));
        return ceremony;
    }

    /// <summary>Runs a ceremony in which all vote, and only one hears the votes.</summary>
    internal static Task<TestCeremony> VotedAsync(TestCeremony ceremony)
    {
        ceremony.Tamper = (message, to) => TestCeremony.IsVote(message) && to.Node != NodeId.Parse("1/2") ? [] : [message];
        return ceremony.RunAsync();
    }

    internal static KeyPolicy PolicyOf(TestCeremony key) => KeyPolicy.Parse(key.Evidence.FirstPolicy.Span).Value;

    /// <summary>A certified device whose key the test has.</summary>
    internal LyingDevice Device(string id) => new(Grid.Leaf(Grid.Clusters[0], CertificateIdentity.Device(NodeId.Parse(id))));

    /// <summary>A request with something else in it, approved.</summary>
    internal PerformCall Changed<T>(ReadOnlyMemory<byte> request, Func<T, Request> change)
        where T : Request => Grid.Approved(change((T)RequestDocument.Parse(request.Span).Value.Request));

    /// <summary>The state in which a shared key is deleted.</summary>
    internal static VaultState Deleted(VaultState state, Hash256 name)
    {
        var key = state.Keys.Find(name).Value;
        return state with { Keys = state.Keys.With(key.With(key.Shared!.Deleted(key.Evidence.Birth))) };
    }

    /// <summary>The state with as many keys as an enclave holds.</summary>
    internal static VaultState Full(VaultState state, VaultKey like) =>
        state with
        {
            Keys = Enumerable
                .Range(0, EnclaveLimits.Keys)
                .Aggregate(state.Keys, (keys, i) =>
                    keys.With(
                        new VaultKey(like.Evidence, like.Birth with { KeyId = KeyId.Parse($"full-{i}") }, like.Policies, like.Material)
                    )
                ),
        };
}
