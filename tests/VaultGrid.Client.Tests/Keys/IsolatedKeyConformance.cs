using System.Text;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Client.Tests;

[CollectionDefinition]
public sealed class IsolatedNodes : ICollectionFixture<IsolatedSite>;

/// <summary>Keys on isolated nodes, which their user's devices approve for.</summary>
public abstract class IsolatedKeyConformance(KeyGrid grid, Specimen specimen, UserDevice[] devices, UserDevice stranger, NodeCard[] nodes)
    : KeyConformance(grid, specimen with { Stranger = RefusalCode.KeyUnknown })
{
    protected override KeyDirectory Owner => devices[0].Keys();

    protected override KeyDirectory Stranger => stranger.Keys();

    protected override int Approvers => devices.Length;

    protected virtual SigningAlgorithm Scheme => Specimen.Algorithm.InPolicies!.Value;

    protected override async Task<KeyReference> CreateAsync()
    {
        var name = NewName().ToString();
        UserCommand create =
            nodes.Length == 1
                ? new UserCommand.CreateKey(name)
                : new UserCommand.GenerateKey(name, Scheme, 2, [.. nodes.Select(node => node.Identity)]);
        await IsolatedSite.ChangeAsync(create, nodes, devices);
        return new KeyReference.Isolated(name);
    }

    protected override Task DeleteAsync(KeyReference key) =>
        IsolatedSite.ChangeAsync(new UserCommand.DestroyKey(((KeyReference.Isolated)key).Name), nodes, devices);

    protected override Task<SignResult.AwaitingApproval> ApproveAsync(SignResult.AwaitingApproval pending, int approver)
    {
        var approved = devices[approver].Approve(Proposal.FromText(Encoding.UTF8.GetString(pending.Request.Span)).Value);
        return Task.FromResult(pending with { Request = Encoding.UTF8.GetBytes(approved.ToText()) });
    }
}

[Collection<IsolatedNodes>]
public sealed class IsolatedWholeKeyTests(KeyGrid grid, IsolatedSite site)
    : IsolatedKeyConformance(
        grid,
        new(KeyCustody.Isolated, KeyType.Secp256k1, SigningAlgorithm.EthereumTransaction, "m/44'/60'/0'/0/7"),
        [site.Tablet],
        site.Laptop,
        site.Nodes[..1]
    );

[Collection<IsolatedNodes>]
public sealed class IsolatedTaprootKeyTests(KeyGrid grid, IsolatedSite site)
    : IsolatedKeyConformance(
        grid,
        new(KeyCustody.Isolated, KeyType.Secp256k1, SigningAlgorithm.Taproot, "m/0/7") { OwnCall = RefusalCode.ApprovalQuorum },
        [site.Laptop, site.Phone],
        site.Tablet,
        site.Nodes
    );

[Collection<IsolatedNodes>]
public sealed class IsolatedEcdsaKeyTests(KeyGrid grid, IsolatedSite site)
    : IsolatedKeyConformance(
        grid,
        new(KeyCustody.Isolated, KeyType.Secp256k1, SigningAlgorithm.EthereumTransaction, "m/0/7"),
        [site.Tablet],
        site.Laptop,
        site.Nodes
    )
{
    protected override SigningAlgorithm Scheme => SigningAlgorithm.EcdsaSecp256k1;
}

[Collection<IsolatedNodes>]
public sealed class IsolatedEd25519KeyTests(KeyGrid grid, IsolatedSite site)
    : IsolatedKeyConformance(
        grid,
        new(KeyCustody.Isolated, KeyType.Ed25519, SigningAlgorithm.Ed25519, "m/0/7"),
        [site.Tablet],
        site.Laptop,
        site.Nodes
    );
