using VaultGrid.Tunnels;
using static VaultGrid.Remote.Tests.KeyOwner;

namespace VaultGrid.Remote.Tests;

/// <summary>Three inner parts with the shares of an ECDSA key, which is called <c>k</c>.</summary>
internal sealed class EcdsaHolders : IDisposable
{
    public EcdsaHolders()
    {
        Change(new UserCommand.ChangeDevices(Devices), All);
        var generate = Approve(Generation(signers: 2, All), All);
        _ = Enumerable.Range(0, 5).Aggregate(default(byte[]), (letters, _) => Round(generate, letters, All));
    }

    public Workbench[] All { get; } = [new(lamportHeight: 3), new(), new()];

    public Workbench this[int place] => All[place];

    public static UserCommand.GenerateKey Generation(int signers, Workbench[] nodes) =>
        new("k", SigningAlgorithm.EcdsaSecp256k1, signers, [.. nodes.Select(node => node.Card.Identity)]);

    public static Signable Transfer(int nonce, int ether = 1) => Payment(nonce, ether) with { Path = EvmPaths.FirstNonHardened };

    public Proposal Signing(Signable subject) => Approve(new UserCommand.Sign("k", subject), All);

    public void Dispose() => Array.ForEach(All, node => node.Dispose());
}
