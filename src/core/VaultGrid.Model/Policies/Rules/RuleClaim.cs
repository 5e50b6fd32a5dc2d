using System.Collections.Immutable;

namespace VaultGrid.Model.Rules;

/// <summary>Who asks for a signature, and when. Whether these are who they say was checked before.</summary>
public sealed record RuleClaim
{
    /// <summary>The administrators who approved, each once.</summary>
    public ImmutableArray<PolicyAdmin> Approvers { get; init; } = [];

    /// <summary>The name of the client whose own call it is; null for an approved request.</summary>
    public string? Caller { get; init; }

    /// <summary>The names of the screeners who have cleared the signature.</summary>
    public ImmutableArray<string> ClearedBy { get; init; } = [];

    /// <summary>The screener who must have cleared it under any permit, since it is a sweep (<see cref="SweepMark"/>).</summary>
    public string? SweepScreener { get; init; }

    /// <summary>Now.</summary>
    public required DateTimeOffset Now { get; init; }

    /// <summary>Since when the request has had what a permit with a delay asks for; null where that is new.</summary>
    public Func<PolicyRule, DateTimeOffset?> Since { get; init; } = _ => null;
}
