using System.Text.Json.Nodes;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model;
using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A cluster that demands SNP, from the command line to the enclaves. Nodes 1 to 3 run on stand-ins, and node 4 on none.</summary>
public sealed class DemandedTeeTests
{
    private const string Change = "vaultgrid request new change-membership --cluster 1";
    private const string Sync = "vaultgrid cluster sync 1";
    private const string Shared = $"--custody shared --scheme ed25519 {GridUser.Admins} --holders";
    private const string NoTee = "no evidence of a TEE";

    private static readonly NodeId Second = NodeId.Parse("1/2");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    // One grid serves all steps, since each leaves what the next needs.
    [Fact]
    public async Task Keys_shares_and_dealers_secrets_go_only_to_nodes_that_meet_the_demand()
    {
        await using var tee = await TeeGrid.StartAsync(nodes: 4, machines: 3);
        await DemandAsync(tee);
        await CollateralIsListedAsync(tee);
        await CopiesAsync(tee);
        await SharesAsync(tee.User);
        await DealerAsync(tee);
        await BackupAsync(tee.User);
        await OwnDemandAsync(tee);
    }

    [Fact, Slow]
    public async Task New_version_is_rolled_out_without_losing_a_key()
    {
        await using var tee = await TeeGrid.StartAsync(nodes: 3, machines: 3);
        var (user, real) = (tee.User, tee.Grid.Real);
        var (old, next) = (string.Join(' ', StandInDemand.For(tee.Machine(1))), $"snp:measurement={Crypto.Hex.Encode(new byte[48])}");
        var newOnly = $"{Change} --nodes 1,2,3 --tee {next} {StandInDemand.Root(TeeKind.Snp)} {StandInDemand.Firmware}";
        await user.EnactAsync($"{Change} --nodes 1,2,3 --tee {old}");
        await user.EnactAsync($"vaultgrid key create treasury --cluster 1 {GridUser.Admins}");
        await user.EnactAsync($"vaultgrid key create split {Shared} 1/1,1/2,1/3");
        await user.FailAsync($"{newOnly} --purpose test --out early.json", "no member meets this demand");

        await user.EnactAsync($"{Change} --nodes 1,2,3 --tee {old} {next}");
        foreach (var node in real.Nodes)
        {
            await tee.SaysAsync($"{Sync}; vaultgrid key show treasury --cluster 1", "1/1, 1/2, 1/3");
            await node.Process.KillAsync();
            Directory.Delete(node.Store, recursive: true);
            tee.Machine((int)node.Id.Index).Measurement = new byte[48];
            await real.RestartAsync(node.Id, Cancel);
            await real.CertifyAsync(node.Id, Cancel);
            await user.EnactAsync($"{Change} --nodes 1,2,3 --device {node.Id.Index}={node.DeviceKey}");
            await tee.SaysAsync($"{Sync} && echo in step", "in step\n");
            await user.EnactAsync($"vaultgrid hsm replace split --node {node.Id}");
            await tee.SaysAsync($"vaultgrid hsm repair split --node {node.Id} && echo repaired", "repaired\n");
            await user.EnactAsync("vaultgrid hsm refresh split");
        }

        await user.EnactAsync(newOnly);
        Assert.DoesNotContain("warning", (await user.RunAsync("vaultgrid grid status")).Error, StringComparison.Ordinal);
        foreach (var node in real.Nodes)
            await user.RunAsync($"vaultgrid key audit treasury --cluster 1 --node {node.Id.Index} --message 0x01");
        await user.EnactAsync("vaultgrid hsm refresh split");
    }

    private static async Task CollateralIsListedAsync(TeeGrid tee)
    {
        await tee.User.RunAsync(Sync);
        var expiries = (await tee.Grid.Real.Client.ListExpiriesAsync(new(), Cancel)).Value.Items;
        var collateral = Assert.Single(expiries, expiry => expiry is { Kind: "tee-collateral", Owner: "vaultgrid://cluster/1/node/1" });
        Assert.Equal(tee.Machine(1).Now.AddDays(9), collateral.Expires, TimeSpan.FromSeconds(1));
    }

    private static async Task DemandAsync(TeeGrid tee)
    {
        var demand = $"{Change} --nodes 1,2,3,4 --tee {string.Join(' ', StandInDemand.For(tee.Machine(1)))}";
        await tee.User.FailAsync("vaultgrid node attest 1/1", "ends at none of AMD's roots");
        await tee.User.FailAsync(
            $"{demand.Replace("3.8", "3.9", StringComparison.Ordinal)} --purpose test --out high.json",
            "no member meets"
        );

        var written = await tee.User.RunAsync($"{demand} --purpose test --out shown.json && vaultgrid request show shown.json");
        Assert.Contains("node 1/4 doesn't meet the demand", written.Error, StringComparison.Ordinal);
        Assert.Contains("SNP on milan needs at least the firmware 1.2.3.8", written.Output, StringComparison.Ordinal);
        Assert.Contains("a root that isn't the maker's", written.Output, StringComparison.Ordinal);
        await tee.User.EnactAsync(demand);

        var attested = await tee.User.RunAsync("vaultgrid node attest 1/1");
        Assert.Contains(StandInDemand.Code(tee.Machine(1)), attested.Output, StringComparison.Ordinal);
        Assert.Contains("It doesn't prove", attested.Output, StringComparison.Ordinal);
        await tee.User.FailAsync("vaultgrid node attest 1/4", NoTee);

        // The next record keeps the demand unless it is dropped, and approvers see that.
        await tee.User.RunAsync($"{Change} --nodes 1,2,3 --purpose test --out kept.json && grep -q snp:measurement kept.document.json");
        var dropped = await tee.User.RunAsync(
            $"{Change} --nodes 1,2,3 --no-tee --purpose test --out none.json && vaultgrid request show none.json"
        );
        Assert.Contains("no TEE is demanded", dropped.Output, StringComparison.Ordinal);
    }

    // Node 2 gets its next fault before it loses the last, since the grid copies keys by itself.
    private static async Task CopiesAsync(TeeGrid tee)
    {
        var (machine, silo, user) = (tee.Machine(2), tee.Grid.Silo, tee.User);
        (machine.IsDebug, tee.Machine(3).GivesCertificates) = (true, false);
        await user.EnactAsync($"vaultgrid key create treasury --cluster 1 --node 1 {GridUser.Admins}");
        await tee.SaysAsync(Sync, "lets the host debug it");
        await tee.SaysAsync(Sync, NoTee);
        await tee.SaysAsync("vaultgrid grid status", "node 1/3 lacks current collateral");

        machine.Microcode = 7;
        machine.IsDebug = false;
        await tee.SaysAsync(Sync, "its firmware is snp:firmware=milan:1.2.3.7");

        silo.Substitute(Second, silo.Enclave(NodeId.Parse("1/1")), EnclaveCallKind.Attest);
        machine.Microcode = 8;
        await tee.SaysAsync(Sync, "the attestation is of another device");

        var genuine = (
            await silo.Enclave(Second).CallAsync(EnclaveCallKind.Attest, Wire.Write(new AttestCall(new byte[32]).Write), Cancel)
        ).Value;
        machine.Microcode = 7;
        tee.Grid.BeHonest();
        silo.ChangeAnswer(Second, EnclaveCallKind.Attest, _ => genuine);
        await tee.SaysAsync(Sync, "answers an old challenge");
        Assert.Equal<string>(["1/1"], await HoldersAsync(tee));

        tee.Grid.BeHonest();
        machine.Microcode = 8;
        tee.Machine(3).Now -= TimeSpan.FromDays(5);
        foreach (var (place, file) in tee.Machine(3).Collateral().Index())
            await File.WriteAllBytesAsync(Path.Combine(tee.Collateral, $"{place}.der"), file, Cancel);
        File.CreateSymbolicLink(Path.Combine(tee.Collateral, "unreadable.der"), "gone");
        await tee.SaysAsync("vaultgrid grid status", "the collateral of node 1/3 expires within 7 days");
        await tee.SaysAsync($"{Sync}; vaultgrid key show treasury --cluster 1", "1/1, 1/2, 1/3");
        Assert.Equal<string>(["1/1", "1/2", "1/3"], await HoldersAsync(tee));
    }

    private static async Task SharesAsync(GridUser user)
    {
        await user.FailAsync(
            $"vaultgrid request execute {await user.ApprovedAsync($"vaultgrid key create weak {Shared} 1/1,1/2,1/4")}",
            NoTee
        );
        await user.EnactAsync($"vaultgrid key create split {Shared} 1/1,1/2,1/3");
    }

    private static async Task DealerAsync(TeeGrid tee)
    {
        var user = tee.User;
        const string Move =
            $"vaultgrid key move legacy --import-key old.hex --authorities \"$C/authorities.pem\" {GridUser.Admins} --holders 1/1,1/2,1/3";
        const string Deal =
            $"vaultgrid key create legacy --custody dealt --clusters 1,2 --threshold 2 {GridUser.Admins} --admins \"$C/admins.json\" --authorities \"$C/authorities.pem\"";
        const string Unsent = "--purpose test --out unsent.json";
        Task FetchAsync(int node, string file) =>
            user.RunAsync($"vaultgrid threshold wrap-key 1/{node} --key legacy --challenge monday --out {file}");
        await user.RunAsync(
            "umask 077; openssl rand -hex 32 > old.hex; vaultgrid threshold wrap-key 1/1 --key other --challenge monday --out other.json"
        );
        await FetchAsync(1, "behind.json");
        await user.EnactAsync($"{Change} --nodes 1,2,3,4");
        await FetchAsync(4, "plain.json");
        await FetchAsync(1, "good.json");
        tee.Machine(1).IsDebug = true;
        await FetchAsync(1, "debug.json");
        tee.Machine(1).IsDebug = false;
        await EditAsync("bare.json", file => (file["v"], _, _) = (1, file.Remove("attestation"), file.Remove("attestationSignature")));
        await EditAsync("others.json", file => TakeAttestation(file, "plain.json"));
        await EditAsync("earlier.json", file => TakeAttestation(file, "other.json"));

        (string File, string Why)[] refused =
        [
            ("plain.json", NoTee),
            ("debug.json", "debug it"),
            ("behind.json", "was attested under record"),
            ("bare.json", "has no attestation"),
            ("others.json", "the signature of the device key"),
            ("earlier.json", "doesn't name the key"),
        ];
        foreach (var (file, why) in refused)
            await user.FailAsync($"{Move} --wrap-key {file} --challenge monday {Unsent}", why);
        await user.FailAsync($"{Move} --wrap-key good.json --challenge tuesday {Unsent}", "another challenge");
        await user.FailAsync($"unset VAULTGRID_PINS; {Move} --wrap-key debug.json --challenge monday {Unsent}", "needs pins that demand");
        await user.FailAsync($"{Deal} --wrap-key debug.json --challenge monday {Unsent}", "debug it");
        await user.EnactAsync($"{Move} --wrap-key good.json --challenge monday");

        JsonObject Read(string file) => JsonNode.Parse(File.ReadAllText(user.PathOf(file)))!.AsObject();

        void TakeAttestation(JsonObject file, string from) =>
            (file["attestation"], file["attestationSignature"]) = (
                (string?)Read(from)["attestation"],
                (string?)Read(from)["attestationSignature"]
            );

        Task EditAsync(string name, Action<JsonObject> edit)
        {
            var file = Read("good.json");
            edit(file);
            return File.WriteAllTextAsync(user.PathOf(name), file.ToJsonString(), Cancel);
        }
    }

    private static async Task BackupAsync(GridUser user)
    {
        const string Open =
            "vaultgrid key open key.backup --admin-cert \"$C/admin-1.pem\" --admin-key \"$C/admin-1.key\" --admin-passphrase-file \"$C/passphrase\" --out 1.piece";
        var approved = await user.ApprovedAsync("vaultgrid request new backup-key treasury --cluster 1");
        await user.RunAsync(
            $"vaultgrid key backup 1/treasury --request {approved} --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\" --out key.backup"
        );

        await user.FailAsync($"{Open} --node 1/4", NoTee);
        await user.RunAsync($"{Open} --node 1/2");
    }

    private static async Task OwnDemandAsync(TeeGrid tee)
    {
        const string Members = "vaultgrid cluster membership 1";
        await tee.User.RunAsync($"vaultgrid pins add --tee {string.Join(' ', StandInDemand.For(tee.Machine(1)))} && {Members}");

        // The record's root is not the client's.
        await tee.User.FailAsync(
            $"vaultgrid pins add --tee {StandInDemand.Code(tee.Machine(1))} && {Members}",
            "doesn't meet the demand of the pins"
        );
    }

    // Asked of the enclaves themselves.
    private static async Task<List<string>> HoldersAsync(TeeGrid tee)
    {
        var holders = new List<string>();
        foreach (var node in tee.Grid.Real.Nodes)
        {
            if ((await tee.Grid.Silo.Enclave(node.Id).AskAsync(new StatusCall(), Cancel)).Value.Keys.Count > 0)
                holders.Add(node.Id.ToString());
        }

        return holders;
    }
}
