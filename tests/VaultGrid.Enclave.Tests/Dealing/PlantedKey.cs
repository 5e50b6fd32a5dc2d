using System.Reflection;
using VaultGrid.Protocols.ThresholdEcdsa;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Puts a dealt key into an enclave as its import would, for tests of what comes afterwards. An import proves both primes, a quarter of a
/// second each time; what is stored here is the same, and a restart checks all of it.
/// </summary>
internal static class PlantedKey
{
    private const BindingFlags Any = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public static void Into(TestNode node, TestDeal deal)
    {
        var (port, cluster) = (node.Inside, node.Id.Cluster);
        using var part = SecretBytes.Take(deal.PartOf(cluster));
        using var shares = part.Slice(sizeof(uint), part.Length - sizeof(uint) - TestDeal.Paillier.Modulus.Length);
        var share = New<ThresholdShare>(
            deal.Statement,
            ShareSet.Import(deal.Statement.Table, cluster.Number, shares).Value,
            New<PaillierPrivateKey>(Prime("_p1"), Prime("_p2"))
        );
        var key = new VaultKey(
            new KeyEvidence(port.Services.Maker.Make(deal.Import(cluster), deal.Birth.ToUtf8(), port.State), deal.Policy.ToUtf8(), []),
            deal.Birth,
            PolicyChain.Start(deal.Policy).Value,
            New<DealtShare>(
                DealtShare.Pack(deal.Manifest.ToBytes(), part),
                deal.Request.Manifest,
                deal.Statement,
                new OpenShare(share, noise: 64)
            )
        );

        using var taken = new CheckedKey(key);
        var imported = port.Call(EnclaveCallKind.Perform)
            .Change(state => port.Keys.Imports.Import(RequestDocument.Of(deal.Request), deal.Request, deal.Import(cluster), taken, state));
        Assert.IsType<Performed.KeyCreated>(imported.Value);
    }

    // A copy: each enclave wipes its own.
    private static object Prime(string name)
    {
        var prime = CorePort.Field<object>(TestDeal.Paillier, name);
        return prime.GetType().GetMethod("Slice", Any)!.Invoke(prime, [0, TestDeal.Paillier.Modulus.Length / 2 / sizeof(ulong)])!;
    }

    private static T New<T>(params object[] parts) => (T)Activator.CreateInstance(typeof(T), Any, null, parts, null)!;
}
