using System.Collections.Immutable;
using System.CommandLine;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Hsm;

/// <summary>What a shared key may sign: its scheme's messages, and with a taproot key also what enclaves read for themselves.</summary>
internal static class SharedAlgorithms
{
    public static Option<string[]> Option(string otherwise) =>
        new("--algorithm")
        {
            Description =
                $"What the key may sign; for taproot keys taproot (raw hashes), {SigningAlgorithm.BitcoinTransaction.Name()}, {SigningAlgorithm.BitcoinMessage.Name()}; may be given again [default: {otherwise}]",
            HelpName = "ALGORITHM",
            DefaultValueFactory = _ => [],
        };

    /// <summary>The algorithms that were given; null where none was.</summary>
    public static ImmutableArray<SigningAlgorithm>? Read(string[] names, KeyKind kind)
    {
        if (names.Length == 0)
            return null;
        var algorithms = PolicyInputs.ReadAlgorithms(names);
        return algorithms.FirstOrDefault(algorithm => !Signs(kind, algorithm), (SigningAlgorithm)(-1)) is var other and >= 0
            ? throw CommandEndedException.Usage($"a key of kind {kind.Name()} doesn't sign with {other.Name()}")
            : algorithms;
    }

    private static bool Signs(KeyKind kind, SigningAlgorithm algorithm) =>
        algorithm == kind.Algorithm()
        || (kind == KeyKind.Taproot && algorithm is SigningAlgorithm.BitcoinTransaction or SigningAlgorithm.BitcoinMessage);
}
