using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>Three clusters of two enclaves, and the requests that move keys among them. Each key has a name of its own.</summary>
public sealed class ImportSite : IAsyncLifetime
{
    internal const string Account = "m/44'/60'/0'";

    private int _names;

    internal static string[] Holders { get; } = ["1/1", "1/2", "2/1", "2/2"];

    internal SharedGrid Shared { get; private set; } = null!;

    internal TestGrid Grid => Shared.Grid;

    /// <summary>The quorum of the old copied keys: two administrators who are not the clusters'.</summary>
    internal ForgedCertificate[] Owners { get; private set; } = [];

    internal TestNode this[string id] => Shared[id];

    public async ValueTask InitializeAsync()
    {
        Shared = await SharedGrid.StartAsync(clusters: 3, nodesPerCluster: 2);
        Owners = [Grid.Leaf(Grid.AdminCa, CertificateIdentity.Admin(8)), Grid.Leaf(Grid.AdminCa, CertificateIdentity.Admin(9))];
    }

    public ValueTask DisposeAsync() => Shared.DisposeAsync();

    /// <summary>A site for one test, which changes what others rely on.</summary>
    internal static async Task<ImportSite> StartAsync()
    {
        var site = new ImportSite();
        await site.InitializeAsync();
        return site;
    }

    internal string NextName() => $"key-{++_names}";

    /// <summary>Makes a copied key at a node, and asks for one of its accounts.</summary>
    internal async Task<ImportKeyRequest> OfCopiedAsync(string dealer = "1/1", string path = Account, string allowed = "m/44'/60'/*'/0/*")
    {
        var (node, account) = (this[dealer], DerivationPath.Parse(path).Value);
        var policy = TestGrid.Policy(KeyId.Parse(NextName()), 2, Owners, null, allowed);
        await node.AskAsync(Grid.Approved(Grid.CreateKey(policy, node.Id.Index, cluster: node.Id.Cluster.Number), policy.ToUtf8()));
        var key = node.Inside.State.Keys.Find(policy.KeyId)!;
        return Request(key.Material.PublicKeyAt(account).Value, account, InGrid(key.Hash, policy, dealer));
    }

    /// <summary>Asks for a key from outside, sealed to the dealer's wrap key.</summary>
    internal async Task<ImportKeyRequest> OfOutsideAsync(PrivateKey key, string dealer = "1/1")
    {
        var account = ExtendedPublicKey.Root(key.PublicKey, Hash256.Sha256("chain code"u8).AsSpan());
        return await SealAsync(Request(account, DerivationPath.Master, new ImportSource.Outside(NodeId.Parse(dealer))), key);
    }

    internal async Task<ImportKeyRequest> SealAsync(ImportKeyRequest request, PrivateKey key)
    {
        var said = await Shared[request.Exporters[0].Node].AskAsync(new WrapKeyCall(request.KeyId));
        return request.WithSealedKey(key, P256PublicKey.Parse(WrapKeyStatement.Parse(said.Statement.Span).Value.PublicKey.Span).Value);
    }

    internal ImportSource.InGrid InGrid(Hash256 key, KeyPolicy policy, params string[] exporters) =>
        new(key, policy.Hash(), [.. exporters.Select(NodeId.Parse)], Devices(exporters));

    internal NamedDevices Devices(IEnumerable<string> nodes) => NamedDevices.Of(nodes.Select(node => Shared.Holder(node).Device));

    internal ImportKeyRequest Request(ExtendedPublicKey account, DerivationPath path, ImportSource source)
    {
        var policy = Shared.Policy(KeyKind.Ecdsa, NextName());
        return new ImportKeyRequest
        {
            KeyId = policy.KeyId,
            Holders = HolderSet.Of(Holders.Select(NodeId.Parse), 1).Value,
            Devices = Devices(Holders),
            FirstPolicy = policy.Hash(),
            Account = account,
            Path = path,
            Source = source,
            Id = Grid.NextId(),
            Cluster = new ClusterId(1),
            Clusters = ClusterSet.Of(1, 2, 3),
            Policy = Grid.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = Grid.In(TimeSpan.FromHours(1)),
            Purpose = "into shares",
        };
    }

    /// <summary>The ceremony of a request; approved by both quorums unless others are given.</summary>
    internal TestCeremony Ceremony(ImportKeyRequest request, params ForgedCertificate[] approvers)
    {
        var document = RequestDocument.Of(request);
        ForgedCertificate[] all = approvers.Length > 0 ? approvers : [Grid.Admins[0], Grid.Admins[1], .. Owners];
        var policy = Shared.Policy(KeyKind.Ecdsa, request.KeyId.ToString());
        var approved = new PerformCall(document.Utf8, [.. all.Select(admin => Grid.Approve(document, admin))], policy.ToUtf8());
        return new TestCeremony(Shared, CeremonyPlan.OfImport(request, document.Hash), approved);
    }

    /// <summary>The dealer refuses to open the ceremony of a request, and has none afterwards.</summary>
    internal async Task RefusesAsync(RefusalCode code, string saying, ImportKeyRequest request, params ForgedCertificate[] approvers)
    {
        var (ceremony, dealer) = (Ceremony(request, approvers), Shared[request.Exporters[^1].Node]);
        await dealer.RefusesAsync(code, await ceremony.OpeningAsync(), saying);
        Assert.Null(dealer.Inside.FindCeremony(ceremony.Plan.Id));
    }

    /// <summary>Every holder that answered has the key of the request, marked with its origin.</summary>
    internal void AssertImported(ImportKeyRequest request, TestCeremony ceremony)
    {
        var address = ceremony.Certified.Version.AccountRoot().Value.Derive(0, 5).Value;
        Assert.Equal(request.Account.Derive(0, 5).Value.PublicKey, address.PublicKey);
        foreach (var holder in Holders.Except(ceremony.Silent))
        {
            var key = this[holder].Inside.Key(ceremony.Key);
            Assert.Equal((ShareState.Held, request.Origin), (key.Shared.State, key.Birth.Imported));
        }
    }

    /// <summary>The ceremonies' journals of a node, decrypted. It is restarted for that.</summary>
    internal List<byte[]> JournalsOf(string node)
    {
        Shared.Enclaves.Restart(node);
        using var folder = this[node].Inside.Vault.Journals();
        var journals = new List<byte[]>();
        foreach (var (journal, last) in folder.Open())
        {
            using (journal)
            using (last)
                journals.Add(last.Span.ToArray());
        }

        return journals;
    }
}
