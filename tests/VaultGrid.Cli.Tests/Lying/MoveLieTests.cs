using System.Security.Cryptography;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Crypto;
using VaultGrid.Dealing;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>Keys that move into shares, where relay or silo lie.</summary>
public sealed class MoveLieTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Holders = $"--holders 1/1,1/2,1/3 {GridUser.Admins}";
    private const string Account = "--from 1/treasury --account \"m/44'/60'/7'\"";
    private const string Outside = "--import-key old.key --wrap-key wrap.json --authorities \"$C/authorities.pem\"";

    [Fact]
    public async Task Silo_cannot_have_a_moved_key_dealt_to_another_device()
    {
        using var stranger = new CertifiedStranger(Real, Node(2, 1));
        var move = await User.ApprovedAsync($"vaultgrid key move redirected {Account} {Holders}");
        Silo.ChangeCall(Node(1, 1), EnclaveCallKind.OpenCeremony, call =>
        {
            var open = call.Read(OpenCeremonyCall.Read);
            var plan = CeremonyPlan.Parse(open.Plan.Span).Value;
            var own = plan with { Members = [plan.Members[0], plan.Members[1], stranger.Device] };
            return call.Instead(open with { Plan = own.ToBytes(), Directory = [.. open.Directory, stranger.SessionKey()] });
        });

        await User.FailAsync($"vaultgrid request execute {move}", "it is not the one that follows from the request");
    }

    [Fact]
    public async Task Silo_sees_no_key_that_is_moved_in()
    {
        var key = RandomNumberGenerator.GetBytes(32);
        await File.WriteAllBytesAsync(User.PathOf("old.key"), key, Cancel);
        await User.RunAsync("vaultgrid threshold wrap-key 1/2 --key arrived --out wrap.json");
        await User.EnactAsync($"vaultgrid key move arrived {Outside} {Holders}");

        var seen = Silo
            .Seen.SelectMany(each => new[] { each.Call.Body, each.Answer.Refusal is null ? each.Answer.Value : default })
            .ToList();
        Assert.DoesNotContain(seen, bytes => bytes.Span.IndexOf(key) >= 0 || bytes.Span.IndexOf(HexOf(key)) >= 0);

        // The search finds what is there.
        using var old = PrivateKey.Take(key).Value;
        Assert.Contains(seen, bytes => bytes.Span.IndexOf(old.PublicKey.Compressed) >= 0);
    }

    [Fact]
    public async Task Key_from_outside_is_not_sealed_to_a_strangers_wrap_key()
    {
        using var stranger = new CertifiedStranger(Real, Node(1, 2));
        await File.WriteAllBytesAsync(User.PathOf("old.key"), RandomNumberGenerator.GetBytes(32), Cancel);
        await File.WriteAllTextAsync(User.PathOf("wrap.json"), WrapKeyFile.ToText(stranger.WrapKey(KeyId.Parse("lured"))), Cancel);

        // Without pins: the device keys that the request names are enough.
        await User.FailAsync(
            $"unset VAULTGRID_PINS; vaultgrid key move lured {Outside} {Holders} --purpose test --out move.json",
            "is signed by another device key"
        );

        Assert.False(File.Exists(User.PathOf("move.json")));
    }

    [Fact]
    public async Task Relay_cannot_hide_that_a_key_was_imported()
    {
        var key = (string?)(await User.EnactAsync($"vaultgrid key move tainted {Account} {Holders}"))["key"];
        var keys = new KeyDirectory(Real.Client, Real.Identity, new(Real.Ceremony.Trusted()), TimeProvider.System).WithSharedKeys();
        Assert.True((await keys.OpenAsync(new KeyReference.Shared(Hash256.Parse(key!)), Cancel)).Value.Description.Imported);
        Assert.True((bool?)(await User.JsonAsync($"vaultgrid key show {key}"))["imported"]);
        Relay.Change($"GET /shared-keys/{key}", status => status.AsObject().Remove("imported"));

        await User.FailAsync($"vaultgrid key show {key}", "disagree about the origin of 'tainted'");
    }

    private static byte[] HexOf(byte[] bytes) => System.Text.Encoding.ASCII.GetBytes(Convert.ToHexStringLower(bytes));
}
