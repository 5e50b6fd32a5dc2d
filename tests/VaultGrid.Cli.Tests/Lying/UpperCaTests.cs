using VaultGrid.Ceremony.Approvals;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The thief of the Root or the Device CA makes new CAs below it, and the silo brings them to an enclave.</summary>
public sealed class UpperCaTests
{
    private static readonly NodeId Node = new(new ClusterId(1), 1);
    private static readonly KeyId Treasury = KeyId.Parse("treasury");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Root_CA_gains_nothing_through_new_CAs()
    {
        await using var grid = await LyingGrid.StartAsync(new LocalGridOptions { Nodes = 2 });
        var key = (await grid.Real.Client.GetKeyAsync(Node.Cluster, Treasury, Cancel)).Value;
        var path = DerivationPath.Parse("m/44'/60'/0'/0/0").Value;
        var request = grid.Real.Requests.Sign(key, path, new SigningSubject.Digest(key.Key), "theft");
        await ReplaceAsync(grid, "admin-ca", "device-ca");

        var answer = await grid.Silo.Enclave(Node).AskAsync(new PerformCall(request.Utf8, [Forged(1), Forged(2)], default), Cancel);

        Assert.Equal(RefusalCode.ApprovalStranger, answer.Refusal?.Code);
        await AssertNoCopyAsync(grid);

        Approval Forged(uint admin)
        {
            var (certificate, signer) = grid.Real.Ceremony.Certify(CertificateIdentity.Admin(admin));
            using (signer)
                return Approver.Approve(request, certificate, signer).Value;
        }
    }

    [Fact]
    public async Task Device_CA_gets_no_copy_through_a_new_Cluster_CA()
    {
        await using var grid = await LyingGrid.StartAsync(new LocalGridOptions { Nodes = 2 });

        await ReplaceAsync(grid, "cluster-1");

        await AssertNoCopyAsync(grid);
    }

    // From then on, the grid's ceremony issues under the new CAs.
    private static async Task ReplaceAsync(LyingGrid grid, params string[] authorities)
    {
        using var thief = new GridUser(grid);
        foreach (var authority in authorities)
            await thief.RunAsync($"vaultgrid ca rotate \"$C/ca\" {authority} --unsafe-fast-passphrase --out {authority}");
        await thief.RunAsync("vaultgrid ca bundle \"$C/ca\" --out theirs.pem");
        var bundle = AuthorityBundle.ParsePem(await File.ReadAllTextAsync(thief.PathOf("theirs.pem"), Cancel)).Value;
        Assert.Null((await grid.Silo.Enclave(Node).AskAsync(new AddAuthoritiesCall(bundle.ToBytes()), Cancel)).Refusal);
    }

    private static async Task AssertNoCopyAsync(LyingGrid grid)
    {
        var membership = (await grid.Real.Client.GetClusterAsync(Node.Cluster, Cancel)).Value.Membership;
        using var stranger = new CertifiedStranger(grid.Real, new NodeId(Node.Cluster, 2));

        var answer = await grid.Silo.Enclave(Node).AskAsync(stranger.AskForCopy(Treasury, membership), Cancel);

        Assert.Equal(RefusalCode.NodeNotMember, answer.Refusal?.Code);
    }
}
