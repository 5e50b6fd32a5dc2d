using System.Collections.Immutable;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// A policy's member <c>lifts</c>: the last freeze that the quorum has lifted, of the whole key and of each client. Every later policy
/// carries them on, so a lifted freeze never counts again. Immutable.
/// </summary>
public sealed class FreezeLifts
{
    /// <summary>How far one change may raise a round, so that no change can use the numbers up. Unix seconds fit.</summary>
    internal const ulong MaxStep = 1UL << 32;

    internal const string Member = "lifts";

    private readonly ImmutableArray<FreezeMark> _lifted;

    private FreezeLifts(IEnumerable<FreezeMark> lifted) =>
        _lifted = [.. lifted.DistinctBy(mark => mark.Client).OrderBy(mark => mark.Client, StringComparer.Ordinal)];

    /// <summary>Nothing was ever lifted.</summary>
    public static FreezeLifts None { get; } = new([]);

    /// <summary>True where nothing was ever lifted.</summary>
    public bool IsEmpty => _lifted.IsEmpty;

    /// <summary>The lowest mark that isn't lifted, of a client, or for null of the whole key.</summary>
    public FreezeMark Next(string? client) =>
        new(client, _lifted.Where(mark => mark.Client == client).Select(mark => mark.Round + 1).FirstOrDefault());

    /// <summary>The highest round that the next change can lift, and so the highest that a freeze may have.</summary>
    public ulong HighestRound(string? client) => Next(client).Round + MaxStep;

    /// <summary>True for a freeze that was lifted.</summary>
    public bool Contains(FreezeMark mark) => mark.Payee is null && mark.Round < Next(mark.Client).Round;

    /// <summary>The lifts of a policy that also lifts this freeze.</summary>
    public FreezeLifts Lifting(string? client, ulong round) => Contains(new(client, round)) ? this : new([new(client, round), .. _lifted]);

    /// <summary>The freezes that these lift, and an earlier policy's don't.</summary>
    public IEnumerable<FreezeMark> Since(FreezeLifts earlier) => _lifted.Where(mark => !earlier.Contains(mark));

    internal bool Follows(FreezeLifts earlier) =>
        !earlier.Since(this).Any() && _lifted.All(mark => mark.Round <= earlier.HighestRound(mark.Client));

    internal void AddTo(CanonicalWriter writer)
    {
        if (!IsEmpty)
            writer.AddAll(Member, _lifted);
    }

    internal static FreezeLifts Take(DocumentReader reader)
    {
        if (!reader.Has(Member))
            return None;

        // Only the policy's size bounds the list: a full one would leave a freeze that nobody can lift.
        var listed = reader.All<FreezeMark>(Member, FreezeMark.TryParse, int.MaxValue);
        var lifts = new FreezeLifts(listed);
        if (lifts.IsEmpty || !lifts._lifted.SequenceEqual(listed))
            reader.Fail($"member '{Member}' is not empty, and has the key and then its clients in ordinal order, each once");
        return lifts;
    }
}
