using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

internal sealed class CaAddClusterCommand()
    : LeafCommand("add-cluster", "Make the CA of one more cluster", "vaultgrid ca add-cluster ca 4 --passphrase-file ca.pass")
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();
    private readonly Option<string?> _key = TokenKeyOptions.One();

    protected override Task<Report> RunAsync(Invocation run)
    {
        var keys = TokenKeyOptions.Read(run.Get(_key), CertificateIdentity.ClusterAuthority(run.Get(_cluster)));
        using var authorities = CaDirectory.Open(run, _directory, new AuthorityOptions { TokenKeys = keys });
        using var passphrase = CaDirectory.Passphrase(run);
        var made = authorities.AddCluster(run.Get(_cluster), passphrase).OrEnd();
        return Task.FromResult(
            new Report(new JsonObject { ["identity"] = made.Identity.Uri, ["certificate"] = Files.CertificateFile.ToPem(made.Der) }).Line(
                $"made {made.Identity}"
            )
        );
    }
}
