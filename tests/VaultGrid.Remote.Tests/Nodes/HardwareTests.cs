using System.Security.Cryptography;
using VaultGrid.Node;
using VaultGrid.Testing.Hardware;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

// The TSS opens its sockets without close-on-exec: a process that another test starts would keep swtpm waiting on one for good.
[CollectionDefinition(nameof(HardwareTests), DisableParallelization = true)]
[Collection(nameof(HardwareTests))]
public sealed class HardwareTests
{
    [Fact]
    public void A_token_seals_a_node_gives_it_randomness_and_locks_a_device()
    {
        Assert.SkipWhen(SoftHsm.Module is null, "SoftHSM2 is not installed (eng/setup test)");
        Environment.SetEnvironmentVariable("SOFTHSM2_CONF", SoftHsm.Instance.Configuration);
        var pin = SoftHsm.Instance.PinFile();
        Use(
            "pkcs11",
            new()
            {
                ["--pkcs11-module"] = SoftHsm.Module,
                ["--pkcs11-token"] = SoftHsm.Labels[0],
                ["--pkcs11-pin-file"] = pin,
            },
            () => File.Delete(pin)
        );
    }

    [Fact]
    public void A_TPM_seals_a_node_gives_it_randomness_and_locks_a_device()
    {
        Assert.SkipUnless(SoftTpm.IsInstalled, "swtpm is not installed (eng/setup test)");
        using var tpm = new SoftTpm();
        Use("tpm", new() { ["--tpm-tcti"] = tpm.Tcti, ["--tpm-pcrs"] = "7" }, () => tpm.Extend(7));
    }

    [Fact]
    public void A_generator_that_repeats_or_falls_silent_stops_the_node_and_shows_in_its_health()
    {
        var generator = Path.GetTempFileName();
        var sample = RandomNumberGenerator.GetBytes(64);
        File.WriteAllBytes(generator, sample);
        using var node = new Workbench(["--entropy", generator]);

        foreach (
            var (given, complaint) in ((byte[], string)[])
                [(sample, "repeats"), (new byte[64], "repeats"), ([.. sample[..32], .. sample[..32]], "repeats"), (sample[..9], "silent")]
        )
        {
            File.WriteAllBytes(generator, given);
            Refused(RefusalCode.EnclaveFault, node.Cycle());
            using var mailbox = new Mailbox(node.Settings.Mailbox);
            Assert.Contains(complaint, mailbox.LastResult()!.Value.Result.Fault, StringComparison.Ordinal);
        }

        File.WriteAllBytes(generator, RandomNumberGenerator.GetBytes(64));
        Assert.Equal(NonceStock.LeastCount, node.Cycle().Value.Batch!.Keys.Chunk(32).DistinctBy(key => Hex.Encode(key)).Count());
        File.Delete(generator);
    }

    private static void Use(string adapter, Dictionary<string, string> options, Action spoil)
    {
        using var node = new Workbench(["--adapter", adapter, .. options.SelectMany(option => (string[])[option.Key, option.Value])]);
        node.Change(new UserCommand.CreateKey("k"));
        Assert.Null(node.Ask(node.Propose(new UserCommand.Sign("k", Payment(0)), node.Owner)).Refusal);
        using (var vault = NodeVault.Open(node.Settings).Value)
            Assert.NotEqual(default, vault.Random.Sample);

        var (device, helper) = (Path.Combine(node.Folder, "device"), typeof(IsolatedNode).Assembly.Location);
        Assert.True(HardwareLock.Choose(device, options.GetValueOrDefault));
        using var made = IdentityFile.Create(device, HardwareLock.Open(device, helper).Value, HardwareLock.Cost);
        Assert.Equal(made.Public, IdentityFile.Open(device, HardwareLock.Open(device, helper).Value).Value.Public);
        Refused(RefusalCode.StoreSealed, IdentityFile.Open(device, Filled(1)));

        spoil();
        Refused(RefusalCode.StoreSealed, HardwareLock.Open(device, helper));
        Refused(RefusalCode.StoreSealed, node.Cycle());
    }
}
