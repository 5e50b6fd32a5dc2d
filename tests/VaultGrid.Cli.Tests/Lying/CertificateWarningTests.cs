using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>Each command warns of the end of the certificate that it uses.</summary>
public sealed class CertificateWarningTests(LyingGrid grid) : LyingGridTest(grid)
{
    [Fact]
    public async Task Command_warns_once_of_the_certificate_that_it_calls_or_approves_with()
    {
        var ask =
            $"vaultgrid request new sign-digest --cluster 1 --key treasury --path \"m/44'/60'/0'/0/0\" --digest {Hash256.Sha256([1])}";
        Assert.Empty((await User.RunAsync($"{ask} --purpose test --out request.json")).Error);
        var days = (int)(Real.Identity.Certificate.NotAfter - DateTimeOffset.UtcNow).TotalDays - 2;
        var asked = RequestDocument.Parse(await File.ReadAllBytesAsync(User.PathOf("request.json"), Cancel)).Value.Request;
        var later = RequestDocument.Of(asked with { Expires = asked.Expires.AddDays(days) });
        await File.WriteAllBytesAsync(User.PathOf("request.json"), later.Utf8, Cancel);
        var clock = await MovedClock.EnvironmentAsync(User.PathOf(""), days);
        foreach (var (name, value) in clock)
            User.Environment[name] = value;

        // The lists of this grid have run out by then. The warning comes first. Only a new process has the moved clock.
        var called = await User.TryAsync("command vaultgrid key show 1/treasury");
        var approved = await User.TryAsync(
            "command vaultgrid approve request.json --yes --out approval --admin-cert \"$C/admin-1.pem\" --admin-key \"$C/admin-1.key\" --admin-passphrase-file \"$C/passphrase\""
        );

        Assert.Single(called.Error.Split('\n'), line => Warns(line, "client/local"));
        Assert.Single(approved.Error.Split('\n'), line => Warns(line, "admin/1"));

        static bool Warns(string line, string whom) =>
            line.StartsWith($"vaultgrid: warning: the certificate of vaultgrid://{whom} expires at ", StringComparison.Ordinal);
    }
}
