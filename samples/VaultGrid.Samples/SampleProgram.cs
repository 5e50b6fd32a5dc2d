using VaultGrid.Client;

namespace VaultGrid.Samples;

/// <summary>What both applications begin with: a connection to the grid that the command line's variables name.</summary>
public static class SampleProgram
{
    /// <summary>Connects and runs <paramref name="work"/>. Gives the exit code: 1 where something was refused or a file failed.</summary>
    public static async Task<int> RunAsync(Func<IVaultGrid, TlsIdentity, KnownAuthorities, Task> work)
    {
        try
        {
            var (sites, time) = (VaultGridClientOptions.Of(Setting("VAULTGRID_GRID")).OrThrow(), TimeProvider.System);
            var authorities = KnownAuthorities.FromFile(Setting("VAULTGRID_AUTHORITIES"), time.GetUtcNow()).OrThrow();
            var passphrase = Environment.GetEnvironmentVariable("VAULTGRID_PASSPHRASE_FILE");
            using var identity = TlsIdentity
                .FromFiles(Setting("VAULTGRID_CLIENT_CERT"), Setting("VAULTGRID_CLIENT_KEY"), passphrase, time)
                .OrThrow();
            using var grid = VaultGridClient.Create(sites, identity, authorities, time).OrThrow();
            await work(grid, identity, authorities);
            return 0;
        }
        catch (Exception failure)
            when (failure
                    is SampleException
                        or IOException
                        or UnauthorizedAccessException
                        or InvalidDataException
                        or OperationCanceledException
            )
        {
            await Console.Error.WriteLineAsync($"error: {failure.Message}");
            return 1;
        }
    }

    /// <summary>The verifier of the pins that <c>VAULTGRID_PINS</c> names; null, with a warning, if it isn't set.</summary>
    public static GridVerifier? Verifier(IVaultGrid grid, KnownAuthorities authorities)
    {
        if (Environment.GetEnvironmentVariable(GridPins.Variable) is { } path)
            return new GridVerifier(grid, GridPins.Open(path).OrThrow(), authorities, TimeProvider.System);
        Console.Error.WriteLine($"warning: not verified: without {GridPins.Variable}, addresses are only the grid's word");
        return null;
    }

    /// <summary>The SDK's refusals are values. This is for those that end the program.</summary>
    public static T OrThrow<T>(this Outcome<T> outcome)
        where T : notnull => outcome.Is(out var value, out var refusal) ? value : throw new SampleException(refusal.ToString());

    private static string Setting(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value
            ? value
            : throw new SampleException($"{name} isn't set: 'vaultgrid grid up' prints the variables to export");
}

/// <summary>Ends a sample with a message for its user.</summary>
public sealed class SampleException(string message) : Exception(message);
