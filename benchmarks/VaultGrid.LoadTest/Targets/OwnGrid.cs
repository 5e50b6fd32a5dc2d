using System.Diagnostics;
using System.Security.Cryptography;
using VaultGrid.Model.Rules;

namespace VaultGrid.LoadTest;

/// <summary>
/// A grid that is started for the test: one cluster of three nodes, 2 of 3 administrators, everything in processes of its own. Its one
/// client plays many. For payments it is the recommended set-up: a shared ECDSA key under rules, PostgreSQL, and a chain.
/// </summary>
internal sealed class OwnGrid(LocalVaultGrid grid) : IAsyncDisposable
{
    public const string ConnectionVariable = "VaultGrid__GrainClient__Connection";

    private const int Quorum = 2;

    private static readonly KeyId Key = KeyId.Parse("load");
    private static readonly ClusterId Cluster = new(1);

    public long SiloMemory
    {
        get
        {
            using var silo = Process.GetProcessById(grid.Silo.Id);
            return silo.WorkingSet64;
        }
    }

    public static async Task<OwnGrid> StartAsync(int silos, bool pays, bool overGrains, CancellationToken cancellationToken)
    {
        Environment.SetEnvironmentVariable("Logging__LogLevel__Default", "Warning");

        // A silo would refuse it as a setting that it doesn't know.
        Environment.SetEnvironmentVariable(ConnectionVariable, null);
        var options = new LocalGridOptions
        {
            Silos = silos,
            Postgres = pays || overGrains,
            Chain = pays ? new() { BlockTime = TimeSpan.FromSeconds(1), MinesAtOnce = false } : null,
            OneCallerForMany = true,
            StepTimeout = TimeSpan.FromMinutes(2),
            Progress = new Lines(),
        };
        var grid = await LocalVaultGrid.BringUpAsync(options, pays ? KeyId.Parse("unused") : Key, TimeProvider.System, cancellationToken);
        try
        {
            if (pays)
                await OpenAccountAsync(grid, cancellationToken);
            return new OwnGrid(grid);
        }
        catch
        {
            await grid.DisposeAsync();
            throw;
        }
    }

    /// <summary>The settings that lead here, whatever variables are set.</summary>
    public TargetSettings Complete(TargetSettings asked) =>
        asked with
        {
            Address = grid.Address.GetLeftPart(UriPartial.Authority),
            GrainClientConnection = grid.GrainClientConnection,
            CertificateFile = grid.Ceremony.ClientCertificateFile,
            KeyFile = grid.Ceremony.ClientKeyFile,
            PassphraseFile = grid.Ceremony.PassphraseFile,
            AuthoritiesFile = grid.Ceremony.AuthoritiesFile,
            RootFile = null,
            PinsFile = grid.Ceremony.PinsFile,
            Admins = grid.Chain is null
                ? [.. grid.Ceremony.Admins.Take(Quorum).Select(admin => (admin.CertificateFile, admin.KeyFile))]
                : [],
            Cluster = Cluster,
            Key = Key,
            Payee = asked.Payee ?? $"0x{RandomNumberGenerator.GetHexString(40, lowercase: true)}",
            ChainNode = grid.Chain?.Url,
        };

    public ValueTask DisposeAsync() => grid.DisposeAsync();

    private static async Task OpenAccountAsync(LocalVaultGrid grid, CancellationToken cancellationToken)
    {
        var permit = PolicyRule.Understand($"permit transfer each 1 ETH fee 1 ETH by {grid.Identity.Certificate.Identity.Name}").Value;
        _ = PolicyToken.TryParse($"eip155:{grid.Chain!.ChainId}/coin ETH 18", out var ether);
        _ = PathPattern.TryParse("m/44/60/0/0/*", out var paths);
        var policy = grid.Ceremony.Policy(Key, Quorum, [SigningAlgorithm.EthereumTransaction], [paths!]) with
        {
            Permissions = [KeyGrant.For(grid.Identity.Certificate, KeyOperations.Sign)],
            Rules = PolicyRules.Create([permit], [ether!], [], []).Value,
        };
        await grid.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, grid.SharedKeys.Holders(3, 1), cancellationToken);
        await grid.OpenFundedAccountAsync(Cluster, Key, cancellationToken);
    }

    private sealed class Lines : IProgress<string>
    {
        public void Report(string value) => Console.Error.WriteLine(value);
    }
}
