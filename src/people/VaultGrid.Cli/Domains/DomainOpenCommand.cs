using System.Security.Cryptography;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Domains;

internal sealed class DomainOpenCommand()
    : LeafCommand("decrypt", "Decrypt with an RSA Domain", "vaultgrid domain use decrypt 7d9b1c4e-… secret.bin --out secret.txt")
{
    private readonly Argument<string> _domain = Inputs.Argument("DOMAIN", DomainInput.DescriptionOfMaster);
    private readonly Argument<string> _ciphertext = Inputs.Argument("FILE", "RSA-OAEP with SHA-256, as long as the modulus");
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the plaintext goes ('-': standard output)");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var target = OutputFiles.Check(run.Get(_out));
        var ciphertext = InputFile.Bytes(run.Get(_ciphertext), DomainParameters.CiphertextLimit);
        var (domain, master) = await DomainInput.ReadMasterAsync(run, run.Get(_domain));
        using var plaintext = await run.Domains.DecryptAsync(domain, master.Version, ciphertext, run.Cancellation).OrEnd();
        var bytes = GC.AllocateArray<byte>(plaintext.Length, pinned: true);
        try
        {
            plaintext.CopyTo(bytes);
            await using var output = OutputData.Open(target);
            await output.Stream.WriteAsync(bytes, run.Cancellation);
            await output.CommitAsync(run.Cancellation);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }

        run.Screen.Progress($"decrypted {bytes.Length} bytes with Domain {domain.Keys.Id}");
        return Report.ShownAlready;
    }
}
