using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The relay has the Cluster CA's key, and answers the command line as a node of its own.</summary>
public sealed class NamedSignerTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string NotNamed = "doesn't name the device key";
    private const string Unpinned = "unset VAULTGRID_PINS;";

    [Fact]
    public async Task Cluster_CA_cannot_attest_a_device_of_its_own()
    {
        using var forged = new CertifiedStranger(Real, Node(1, 1));
        Relay.Change("GET */attestation", forged.TakeOver);

        await User.FailAsync("vaultgrid node attest 1/1", NotNamed);
        await User.FailAsync($"vaultgrid node attest 1/1 --device-key {Real.Node(Node(1, 1)).DeviceKey}", "it has the device key");
        AssertWarned(await User.RunAsync($"{Unpinned} vaultgrid node attest 1/1"));
    }

    [Fact]
    public async Task Cluster_CA_gets_no_piece_of_a_backup()
    {
        await CreateSharedKeyAsync("backed-up");
        await User.RunAsync("vaultgrid key backup backed-up --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\" --out shares");
        using var forged = new CertifiedStranger(Real, Node(1, 1));
        Relay.Change("GET */session-key", forged.TakeOver);
        const string Options =
            "shares/*-share-1.backup --admin-cert \"$C/admin-1.pem\" --admin-key \"$C/admin-1.key\" --admin-passphrase-file \"$C/passphrase\" --out 1.piece";

        await User.FailAsync($"vaultgrid key open {Options}", NotNamed);
        await User.FailAsync($"vaultgrid hsm open {Options}", NotNamed);

        Assert.False(File.Exists(User.PathOf("1.piece")));
        AssertWarned(await User.RunAsync($"{Unpinned} vaultgrid key open {Options}"));
    }

    [Fact]
    public async Task Cluster_CA_gets_no_part_from_the_dealer()
    {
        await User.RunAsync("for i in 1 2; do vaultgrid threshold wrap-key $i/1 --key dealt --out wrap-$i.json || exit 1; done");
        using var forged = new CertifiedStranger(Real, Node(2, 1));
        Relay.Change("POST /clusters/2/nodes/1/wrap-keys/*", forged.TakeOver);
        const string Fetch = "vaultgrid threshold wrap-key 2/1 --key dealt --out forged.json";
        const string Bundle = "--authorities \"$C/authorities.pem\"";
        const string Deal =
            $"vaultgrid key create dealt --custody dealt --clusters 1,2 --threshold 2 {GridUser.Admins} --admins \"$C/admins.json\" {Bundle} --purpose test --out deal.json";

        await User.FailAsync(Fetch, NotNamed);
        await User.RunAsync($"{Unpinned} {Fetch}");
        await User.FailAsync($"{Deal} --wrap-key wrap-1.json --wrap-key forged.json", NotNamed);

        // An administrator's check of the manifest catches a dealer who had no pins.
        AssertWarned(await User.RunAsync($"{Unpinned} {Deal} --wrap-key wrap-1.json --wrap-key forged.json"));
        await User.FailAsync(
            $"vaultgrid threshold verify-manifest deal.json --wrap-key wrap-1.json --wrap-key forged.json {Bundle}",
            NotNamed
        );
    }

    [Fact]
    public async Task Cluster_CA_gets_no_HSM_into_a_Trust()
    {
        await new DomainDesk(User).OperatorAsync("operator");
        using var forged = new CertifiedStranger(Real, Node(1, 1));
        using var wrapKey = WrapKey.Generate(WrapKeyKind.P256);
        var chain = LocalTrusts.NewChain();
        var hsm = new TrustHsm(
            forged.Certificate,
            wrapKey.Public,
            forged.Sign(TrustHsm.Statement(chain, forged.Certificate.Key, wrapKey.Public)).Signature
        );
        Relay.Change("POST /chains/*/hsms", status => status["document"] = Hex.Encode(new HsmKey(chain, hsm).ToBytes()));
        var fetch = $"vaultgrid trust hsm-key 1/1 --chain {chain} --out hsm.json";

        await User.FailAsync(fetch, NotNamed);

        // Each operator checks again what somebody without pins has drafted.
        await User.RunAsync(
            $"{Unpinned} {fetch} && vaultgrid trust new --hsm hsm.json --operator operator.pem --quorum 1 --out draft.json"
        );
        await User.FailAsync($"vaultgrid trust sign draft.json {DomainDesk.SignedBy("operator")} --out signed.json", NotNamed);
    }

    [Fact]
    public async Task Certified_holders_alone_prove_no_public_key()
    {
        await CreateSharedKeyAsync("certified");
        await User.RunAsync("vaultgrid hsm getpk certified");
        using var forged = new CertifiedStranger(Real, Node(1, 1));
        Relay.Change("GET */nodes/*/state", forged.TakeOver);

        await User.FailAsync("vaultgrid hsm getpk certified", "not verified");
    }

    private static void AssertWarned(Scripts.CommandRun run) => Assert.Contains("not verified", run.Error, StringComparison.Ordinal);

    private async Task CreateSharedKeyAsync(string name) =>
        await User.EnactAsync(
            $"vaultgrid key create {name} --custody shared --scheme schnorr --holders 1/1,1/2,1/3 --faulty 1 {GridUser.Admins}"
        );
}
