using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A restore crosses a gap in a key's policies by a voucher, and otherwise only where people say so.</summary>
public sealed class VouchedRestoreTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Evidence = "GET /shared-keys/*/evidence";
    private const string Restore = "vaultgrid key restore recovery/*";
    private const string Update = "vaultgrid key backup update recovery";

    [Fact]
    public async Task File_of_later_policies_carries_the_voucher_into_a_restore()
    {
        var policy = await BackUpAndChangeAsync("vouched");
        Relay.Change(Evidence, told => told["voucher"] = Spoiled(told));
        await User.FailAsync(Update, "too few holders have vouched");
        BeHonest();

        await User.RunAsync(Update);

        var (changes, voucher) = await ToldAsync(policy);
        var file = Directory.GetFiles(User.PathOf("recovery"), "*.policies").Single();
        byte[] written = [.. "VaultGrid/v2/later-policies\0"u8, .. changes, .. voucher];
        Assert.Equal(written, await File.ReadAllBytesAsync(file, Cancel));

        // The grid has lost the key.
        Relay.Withhold(Evidence, RefusalCode.KeyUnknown);
        var approved = await User.ApprovedAsync(Restore);
        BeHonest();
        var request = approved.Split(' ')[0];
        var open = $"vaultgrid key open {request} --yes --admin-passphrase-file \"$C/passphrase\"";
        foreach (var admin in (int[])[1, 2])
            await User.RunAsync($"{open} --admin-key \"$C/admin-{admin}.key\" --out {admin}.piece");
        await User.RunAsync($"vaultgrid request execute {approved} --piece 1.piece --piece 2.piece");
        Assert.Contains($"{policy.Hash()}", (await User.JsonAsync("vaultgrid key show vouched")).ToJsonString(), StringComparison.Ordinal);

        await File.WriteAllBytesAsync(file, [.. written[..^voucher.Length], .. Forgery.Bytes(Spoiled(voucher))], Cancel);
        await User.FailAsync($"{Restore} --purpose lost --out damaged.json", "is damaged");
    }

    [Fact]
    public async Task Gap_without_a_voucher_needs_the_hash_from_the_operator_and_is_shown_to_approvers()
    {
        var policy = await BackUpAndChangeAsync("unproven");
        var (changes, _) = await ToldAsync(policy);
        Relay.Change(Evidence, told => told.AsObject().Remove("voucher"));
        await User.FailAsync($"{Restore} --purpose lost --out grid.json", "nothing proves policy 5");

        // As release 0.6.0 wrote it.
        var key = (await Real.Client.SharedKeys.ListAsync(new() { Name = policy.KeyId }, Cancel)).Value.Items.Single().Key;
        var file = User.PathOf($"recovery/unproven-{key.ToString()[2..10]}.policies");
        await File.WriteAllBytesAsync(file, [.. "VaultGrid/v1/later-policies\0"u8, .. changes], Cancel);
        BeHonest();
        Relay.Withhold(Evidence, RefusalCode.KeyUnknown);
        await User.FailAsync($"{Restore} --purpose lost --out file.json", "nothing proves policy 5");
        await User.FailAsync($"{Restore} --purpose lost --unproven {policy.Predecessor} --out other.json", "nothing proves policy 5");

        var named = await User.JsonAsync($"{Restore} --purpose lost --unproven {policy.Hash()} --out named.json");
        Assert.Equal(($"{policy.Hash()}", null), ((string?)named["request"]!["unproven"], (string?)named["request"]!["witness"]));
        Assert.Contains("nothing proves this policy", named["summary"]!.ToJsonString(), StringComparison.Ordinal);

        BeHonest();
        Assert.NotNull((await User.JsonAsync(Update))["keys"]![0]!["written"]);
        Relay.Withhold(Evidence, RefusalCode.KeyUnknown);
        Assert.Null((await User.JsonAsync($"{Restore} --purpose lost --out mended.json"))["request"]!["unproven"]);
    }

    private static JsonNode Spoiled(JsonNode told) => Spoiled(Forgery.Bytes(told["voucher"]));

    // Only the first holder's proof is left.
    private static JsonNode Spoiled(byte[] voucher)
    {
        var read = Wire.Read(voucher, PolicyVoucher.Read);
        return Hex.Encode(
            Wire.Write(writer => PolicyVoucher.WriteLast(writer, read with { Proofs = [read.Proofs[0], read.Proofs[0]] })).Span
        );
    }

    private async Task<KeyPolicy> BackUpAndChangeAsync(string name)
    {
        await User.EnactAsync($"vaultgrid key create {name} --custody shared --scheme ed25519 --holders 1/1,1/2,1/3 {GridUser.Admins}");
        await User.RunAsync($"vaultgrid key backup {name} --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\" --out recovery");
        for (var changes = 1; ; changes++)
        {
            var policy = await Real.ChangeSharedPolicyAsync(
                KeyId.Parse(name),
                now => now.NextWithBook(SigningAlgorithm.SolanaTransaction),
                Cancel
            );
            if (changes == 4)
                return policy;
        }
    }

    private async Task<(byte[] Changes, byte[] Voucher)> ToldAsync(KeyPolicy policy)
    {
        var key = (await Real.Client.SharedKeys.ListAsync(new() { Name = policy.KeyId }, Cancel)).Value.Items.Single().Key;
        var told = (await Real.Client.SharedKeys.GetEvidenceAsync(key, Cancel)).Value;
        var evidence = Wire.Read(told.Evidence, KeyEvidence.Read);
        Assert.False(evidence.IsWhole());
        return (Wire.Write(writer => writer.List(evidence.Changes, ApprovedRecord.Write)).ToArray(), told.Voucher!.Value.ToArray());
    }
}
