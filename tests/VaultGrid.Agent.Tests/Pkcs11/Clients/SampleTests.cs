using System.Runtime.Versioning;
using VaultGrid.Testing.Hardware;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>The same commands of samples/VaultGrid.Signer against SoftHSM2 and against the vault.</summary>
[SupportedOSPlatform("linux")]
[Collection<TokenTurns>]
public sealed class SampleTests(AgentGrid grid)
{
    private const string Commands = """
        echo 1234 > pin
        signer() { dotnet "$SIGNER" --module "$MODULE" --token "$TOKEN" --pin-file pin "$@"; }
        signer list
        for key in "$EC" "$RSA"; do
          seq 50000 > report
          signer sign "$key" report
          signer verify "$key" report
          signer public-key "$key" > key.pem
          openssl dgst -sha256 -verify key.pem -signature report.sig report
        done
        echo changed >> report
        ! signer verify "$RSA" report
        """;

    private const string NewToken = """
        export SOFTHSM2_CONF=$PWD/softhsm2.conf
        mkdir tokens && echo "directories.tokendir = $PWD/tokens" > softhsm2.conf
        softhsm2-util --init-token --free --label "$TOKEN" --so-pin 5678 --pin 1234
        pkcs11-tool --module "$MODULE" --token-label "$TOKEN" --pin 1234 --keypairgen --key-type EC:prime256v1 --label "$EC"
        pkcs11-tool --module "$MODULE" --token-label "$TOKEN" --pin 1234 --keypairgen --key-type rsa:2048 --label "$RSA"

        """;

    [Fact]
    public Task The_sample_runs_against_SoftHSM2() => RunAsync(NewToken + Commands, $"MODULE={SoftHsm.Module}", "TOKEN=soft");

    [Fact]
    public Task The_sample_runs_against_the_vault() => RunAsync(Commands, "TOKEN=vaultgrid");

    private async Task RunAsync(string script, params string[] variables)
    {
        var site = await TokenSite.OfAsync(grid);
        var binaries = new DirectoryInfo(AppContext.BaseDirectory);
        var signer = Path.Combine(binaries.FullName, "..", "..", "VaultGrid.Signer", binaries.Name, "sample-signer.dll");

        var said = await site.RunAsync(script, [$"SIGNER={signer}", $"EC={site.Shared.Name}", $"RSA={site.Rsa.Name}", .. variables]);

        var lines = said.Split('\n');
        Assert.Contains($"{site.Shared.Name} CKK_EC", said, StringComparison.Ordinal);
        Assert.Contains($"{site.Rsa.Name} CKK_RSA", lines);
        Assert.Equal(2, lines.Count(line => line == "Verified OK"));
        Assert.Contains("error: report.sig is not this key's signature of report", lines);
    }
}
