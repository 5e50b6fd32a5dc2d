using VaultGrid.Model.Rules;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>Storing as a user's program does it: through a device, a platform and whole nodes.</summary>
public sealed class StoringTests
{
    [Fact]
    public async Task A_key_outlives_its_node_as_a_copy_and_every_device_as_an_export()
    {
        await using var site = new RemoteSite();
        var (alps, andes) = (site.AddNode("alps", lamportHeight: 2).Card, site.AddNode("andes", lamportHeight: 2).Card);
        site.AddPlatform("north");
        site.Nodes.ForEach(node => site.Emulate(node));
        var (laptop, heir) = (await site.AddDeviceAsync("laptop", "customer"), await site.AddDeviceAsync("heir", "customer"));
        using var recovery = Party(7);
        await RemoteSite.ChangeAsync(laptop, new UserCommand.CreateKey("k"), alps).Must();
        await RemoteSite
            .ChangeAsync(laptop, new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer of ETH total 9 ETH in 1d")), alps)
            .Must();

        await laptop.ChangeAsync(laptop.Approve(await laptop.ProposeCopyAsync("k", alps, andes).Must())).Must();
        var first = await RemoteSite.SignAsync(laptop, "k", Payment(0, 4), alps, andes).Must();
        var second = await RemoteSite.SignAsync(laptop, "k", Payment(1, 4), alps, andes).Must();
        var third = await RemoteSite.SignAsync(laptop, "k", Payment(2, 1), alps, andes);
        Refused(RefusalCode.PolicyRules, third);
        Assert.Contains("its part of a total", third.Refusal!.Detail, StringComparison.Ordinal);
        Assert.Equal(["alps", "andes"], laptop.Home.History.Entries().Where(done => done.Action == "sign").Select(done => done.Where));
        Assert.Empty((await laptop.LogAsync(andes, 50).Must()).Missing);
        Assert.Equal(first.Parts[0].PublicKey, second.Parts[0].PublicKey);
        Assert.Equal(andes.Identity.Id, Assert.Single((await laptop.StandingAsync(alps).Must()).Copies).Node);

        var order = await laptop.ProposeAsync(new UserCommand.ExportKey("k", new RecoveryCard("safe", recovery.Public)), [andes]).Must();
        var export = await laptop.ExportAsync(laptop.Approve(order)).Must();

        // The heir has the number that the rules gave the laptop.
        Refused(RefusalCode.PolicyMalformed, await heir.ProposeImportAsync(export, recovery, alps, new()));
        await heir.ChangeAsync(heir.Approve(await heir.ProposeImportAsync(export, recovery, alps, new() { ReplacesRules = true }).Must()))
            .Must();
        Assert.Equal(first.Parts[0].PublicKey, (await RemoteSite.SignAsync(heir, "k", Payment(2, 100), alps).Must()).Parts[0].PublicKey);
    }

    [Fact]
    public async Task A_key_in_shares_keeps_its_rules_and_signs_with_a_repaired_share()
    {
        await using var site = new RemoteSite();
        NodeCard[] nodes = [.. ((string[])["alps", "andes", "atlas", "jura"]).Select(name => site.AddNode(name, lamportHeight: 2).Card)];
        var (holders, jura) = (nodes[..3], nodes[3]);
        site.AddPlatform("north");
        site.Nodes.ForEach(node => site.Emulate(node));
        var device = await site.AddDeviceAsync("laptop", "customer");
        var generate = new UserCommand.GenerateKey("k", SigningAlgorithm.Taproot, 2, [.. holders.Select(node => node.Identity)]);
        await RemoteSite.ChangeAsync(device, generate, holders).Must();
        await RemoteSite.ChangeAsync(device, Rules("permit transfer of BTC total 0.003 BTC in 1d"), holders).Must();
        var root = await device.DeriveAsync(await device.FindAsync("k").Must(), DerivationPath.Master).Must();

        // Each payment takes 0.001 BTC, and each holder has half of the total. Being asked for nonces costs nothing.
        Refused(RefusalCode.PolicyAlgorithm, await RemoteSite.SignAsync(device, "k", Sighash(1), holders));
        await RemoteSite.SignAsync(device, "k", ShareTests.TwoInputs(root, 99_000), holders[..2]).Must();
        await RemoteSite.SignAsync(device, "k", ShareTests.TwoInputs(root, 99_000), holders[..2]).Must();
        Refused(RefusalCode.PolicyRules, await RemoteSite.SignAsync(device, "k", ShareTests.TwoInputs(root, 99_001), holders));

        var survivors = await device.FindAsync("k", holders[1..]).Must();
        await device.ChangeAsync(device.Approve(await device.ProposeRepairAsync(survivors, jura).Must())).Must();
        Assert.Equal(nodes[1..], (await device.FindAsync("k").Must()).Nodes);
        Refused(RefusalCode.RequestMalformed, await device.ProposeRepairAsync(await device.FindAsync("k", nodes[2..]).Must(), nodes[0]));

        // The new holder can't know what its share has signed today.
        var payment = ShareTests.TwoInputs(root, 99_002);
        Assert.StartsWith(
            "jura",
            Refused(RefusalCode.PolicyRules, await RemoteSite.SignAsync(device, "k", payment, nodes[2..])),
            StringComparison.Ordinal
        );
        await RemoteSite.ChangeAsync(device, Rules("permit transfer of BTC"), nodes[1..]).Must();
        await RemoteSite.SignAsync(device, "k", payment, nodes[2..]).Must();

        static UserCommand Rules(string permit)
        {
            Assert.True(PolicyToken.TryParse("bitcoin:mainnet/coin BTC 8", out var bitcoin));
            return new UserCommand.ChangeRules(
                "k",
                new(PolicyRules.Create([PolicyRule.Understand(permit).Value], [bitcoin], [], []).Value)
            );
        }
    }

    [Fact]
    public void Storing_commands_and_exports_keep_their_bytes()
    {
        var (node, card, rules) = (Party(4).Public, new RecoveryCard("safe", Party(7).Public), RulesOf("mine 1", "permit transfer"));
        var (key, target) = (new KeyView("k", node.Id, SigningAlgorithm.Taproot, [node.Id], [1]), new Target(node.Id, node.Id, 0));
        UserCommand[] commands =
        [
            new UserCommand.ListAccounts(node.Id),
            new UserCommand.ShowStanding(),
            new UserCommand.ShowStorage("k"),
            new UserCommand.CopyKey("k", node.Id, node, card.Identity, KeyOwner.Devices),
            new UserCommand.ExportKey("k", card),
            new UserCommand.ImportKey("k", node.Id, [1], KeyOwner.Devices, rules, card, [2]),
            new UserCommand.DivideTotals("k"),
            new UserCommand.RepairShare("k", key, [new(node.Id, 2)], [node], KeyOwner.Devices, rules),
        ];
        byte[] all =
        [
            .. commands.SelectMany(Bytes),
            .. Bytes(new AccountStanding(2, [3], [target])),
            .. Bytes(new KeyStorage(Allowance.Whole, [target], [new(node.Id, 2)])),
            .. Bytes(new Node.Consignment(key, rules, new Node.Grant(node.Id, target, Allowance.None, [1]), [2])),
        ];
        var frozen = Repository.PathOf("tests", "VaultGrid.Remote.Tests", "frozen", "key.export");
        if (Environment.GetEnvironmentVariable("VAULTGRID_RECORD") == "export")
        {
            using var random = System.Security.Cryptography.RandomNumberGenerator.Create();
            var export = new KeyExport(node, card, DateTimeOffset.UnixEpoch, key, KeyOwner.Devices, rules, []);
            File.WriteAllText(
                frozen,
                (export with { Box = KeyBox.Seal(Party(4), card.Identity, export.Context, Filled(9), random).Value }).ToText()
            );
        }

        var digest = Hash256.Sha256(all).ToString();
        Assert.True(digest == "0xd26154226e20dd7ae9d75b810350fa0e89ba00b28923de681ec918ebfc9152f9", $"a format has changed: {digest}");
        using var seed = KeyExport.FromText(File.ReadAllText(frozen)).Value.Open(Party(7)).Value;
        var opened = new byte[seed.Length];
        seed.CopyTo(opened);
        Assert.Equal(Enumerable.Repeat((byte)9, 32), opened);

        static byte[] Bytes<T>(T value)
            where T : IWired<T>
        {
            var bytes = value.ToBytes();
            Assert.Equal(bytes, Wired.Parse<T>(bytes).Value.ToBytes());
            for (var at = 0; at < bytes.Length; at++)
            {
                _ = Wired.Parse<T>(Flipped(bytes, at));
                Assert.NotNull(Wired.Parse<T>(bytes.AsSpan(0, at)).Refusal);
            }

            return bytes;
        }
    }
}
