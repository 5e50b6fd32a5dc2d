using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>
/// Backups that real enclaves wrote once (tests/vectors/backups) open for ever, by the command and by docs/reference/formats.md.
/// </summary>
public sealed class KeyRecoverTests
{
    private static readonly string Vectors = Repository.PathOf("tests", "vectors", "backups");

    [Theory]
    [InlineData("kinds")]
    [InlineData("files")]
    [InlineData("people")]
    [InlineData("signing")]
    public Task Script_does_what_it_says(string name) =>
        ScriptRun.CheckAsync(
            Repository.PathOf("tests", "VaultGrid.Cli.Tests", "testdata", "recovery", name + ".txt"),
            new Dictionary<string, string> { ["V"] = Vectors, ["INDEPENDENT"] = Repository.PathOf("tests", "independent") }
        );

    [Fact]
    public void File_of_a_share_keeps_its_bytes()
    {
        var file = ShareBackupFile.Parse(File.ReadAllBytes(Path.Combine(Vectors, "ecdsa", "ecdsa-v2-share-1.backup"))).Value;

        Assert.Equal("0xf9168b710de946411e378e42167020a9d201263bf37a2d48838685fb0e94b851", Hash256.Sha256(file.ToBytes()).ToString());
        Assert.Equal(file.Signed.Statement.ToArray(), file.Backup.ToBytes());
        Assert.Equal(file.Evidence!.PolicyHash, file.Backup.Policy);
    }
}
