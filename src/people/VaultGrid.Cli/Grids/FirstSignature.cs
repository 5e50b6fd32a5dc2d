using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Grids;

/// <summary>
/// The commands with which somebody new gets a first signature out of a development grid, and the transaction that they sign.
/// </summary>
internal static class FirstSignature
{
    private const string Transfer = "transfer.json";

    public static IEnumerable<string> Commands(LocalCeremony ceremony, KeyId key, KeyCustody custody)
    {
        var transfer = Path.Combine(ceremony.Directory, Transfer);
        if (!File.Exists(transfer))
        {
            using var sample = typeof(FirstSignature).Assembly.GetManifestResourceStream("first-transfer")!;
            using var file = File.Create(transfer);
            sample.CopyTo(file);
        }

        // Nothing is overwritten: a grid that goes on is given names that its last run didn't use.
        var admins = ceremony.Admins.Take(2).Select(admin => Path.GetFileNameWithoutExtension(admin.CertificateFile)).ToList();
        var run = Enumerable
            .Range(1, int.MaxValue)
            .Select(number => number == 1 ? "" : $"-{number}")
            .First(run =>
                admins
                    .Select(admin => $"{admin}{run}.approval")
                    .Append($"first{run}.json")
                    .All(name => !File.Exists(Path.Combine(ceremony.Directory, name)))
            );

        var path = custody == KeyCustody.Copied ? $"\"{EvmPaths.FirstHardened}\"" : $"{EvmPaths.FirstNonHardened}";
        yield return $"vaultgrid key accounts {key} --cluster 1";
        yield return $"vaultgrid request new sign-ethereum --cluster 1 --key {key} --path {path} --transaction {Transfer} --purpose 'a first payment' --out first{run}.json";
        foreach (var admin in admins)
            yield return $"vaultgrid approve first{run}.json --admin-cert {admin}.pem --admin-key {admin}.key --admin-passphrase-file passphrase --out {admin}{run}.approval";
        yield return $"vaultgrid sign first{run}.json {string.Join(' ', admins.Select(admin => $"--approval {admin}{run}.approval"))}";
    }
}
