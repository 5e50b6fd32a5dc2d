using FsCheck;
using FsCheck.Fluent;

namespace VaultGrid.Testing;

/// <summary>
/// Checks a property with made-up values; a failure prints the smallest that it found, and the seed that VAULTGRID_SEED brings back.
/// </summary>
public static class PropertyCheck
{
    public static void Holds<T>(this Gen<T> values, Action<T> property, int tries = 200)
    {
        var random = Seeded.New(out var seed);
        var replay = ((ulong)random.NextInt64(), ((ulong)random.NextInt64() << 1) | 1);
        try
        {
            Prop.ForAll(values.ToArbitrary(), property)
                .Check(Config.QuickThrowOnFailure.WithQuietOnSuccess(true).WithMaxTest(tries).WithReplay(replay.Item1, replay.Item2));
        }
        catch (Exception failure)
        {
            throw new Xunit.Sdk.XunitException($"{failure.Message}\n{seed}", failure);
        }
    }
}
