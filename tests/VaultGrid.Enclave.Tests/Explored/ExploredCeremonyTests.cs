namespace VaultGrid.Enclave.Tests;

/// <summary>Two ceremonies of one key at once, in whatever order everything happens: one version of a number, one vote of each enclave, enough shares that fit, and nobody accused who doesn't lie.</summary>
public sealed class ExploredCeremonyTests
{
    // So many refreshes in an ordinary run; with VAULTGRID_LONG as many as it says.
    private static readonly int Refreshes = int.TryParse(Environment.GetEnvironmentVariable("VAULTGRID_LONG"), out var many) ? Math.Max(many, 1000) : 30;

    [Fact, ByChance]
    public async Task Whatever_happens_to_two_refreshes_at_once_one_version_comes_of_them()
    {
        var random = Seeded.New(out var seed);
        await using var walk = await CeremonyWalk.StartAsync(random, seed);
        for (var i = 0; i < Refreshes; i++) await walk.RefreshAsync(acts: random.Next(10, 80));
        TestContext.Current.SendDiagnosticMessage($"{Refreshes} refreshes, {walk.States} states of four enclaves, {seed}");
    }
}
