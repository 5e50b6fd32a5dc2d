using VaultGrid.Cli.Guides.Places;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Grids;

/// <summary>
/// Gives a development grid's shared keys what the first day gives the key for funds: a tested backup in <c>recovery</c>.
/// </summary>
internal static class LocalBackup
{
    public static async Task MakeAsync(Invocation run, LocalVaultGrid grid, KeyId key)
    {
        var ceremony = grid.Ceremony;
        run.Screen.Progress($"backing up '{key}', and testing that");
        run.Connection = new GridSettings
        {
            Address = grid.Address.GetLeftPart(UriPartial.Authority),
            Authorities = ceremony.AuthoritiesFile,
            Pins = ceremony.PinsFile,
            ClientCertificate = ceremony.ClientCertificateFile,
            ClientKey = ceremony.ClientKeyFile,
            PassphraseFile = ceremony.PassphraseFile,
        };
        var kit = Path.Combine(ceremony.Directory, OwnDirectory.Kit);
        foreach (var cluster in grid.Clusters)
        {
            // The keys of several clusters have one name, and so have their files.
            var folder = grid.Clusters.Count() == 1 ? kit : Path.Combine(kit, $"cluster-{cluster}");
            var admins = ceremony.Admins.SelectMany(admin => new[] { "--admin", admin.CertificateFile });
            _ = await run.CallAsync(["key", "backup", $"{cluster}/{key}", .. admins, "--out", folder]);
            await TestAsync(run, ceremony, folder);
        }
    }

    private static async Task TestAsync(Invocation run, LocalCeremony ceremony, string folder)
    {
        var files = Directory.GetFiles(folder, "*.backup");
        var pieces = new List<string>();
        foreach (var admin in ceremony.Admins)
        {
            pieces.Add(Path.Combine(folder, $"{pieces.Count + 1}.piece"));
            string[] signer =
            [
                "--admin-cert",
                admin.CertificateFile,
                "--admin-key",
                admin.KeyFile,
                "--admin-passphrase-file",
                ceremony.PassphraseFile,
            ];
            _ = await run.CallAsync(["key", "open", .. files, .. signer, "--out", pieces[^1]]);
        }

        _ = await run.CallAsync(["key", "backup", "verify", .. files, .. pieces.SelectMany(piece => new[] { "--piece", piece })]);
        pieces.ForEach(File.Delete);
    }
}
