using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>Whether who asks gets the signature.</summary>
public abstract record RuleVerdict
{
    private RuleVerdict() { }

    /// <summary>Yes.</summary>
    /// <param name="Permits">The permit of each effect.</param>
    /// <param name="Limits">What it takes of limits over time; each limit once.</param>
    public sealed record Admitted(ImmutableArray<(Effect Effect, PolicyRule Permit)> Permits, ImmutableArray<LimitUse> Limits)
        : RuleVerdict;

    /// <summary>Not before a permit's delay is over.</summary>
    /// <param name="Permit">The permit.</param>
    /// <param name="Until">When it is.</param>
    /// <param name="Begun">All permits whose delay runs from now on.</param>
    /// <param name="Now">Now.</param>
    public sealed record Waiting(PolicyRule Permit, DateTimeOffset Until, ImmutableArray<PolicyRule> Begun, DateTimeOffset Now)
        : RuleVerdict;

    /// <summary>Yes, once these screeners have cleared it too. Nothing else is lacking.</summary>
    public sealed record Unscreened(ImmutableArray<string> Screeners) : RuleVerdict;

    /// <summary>No: every permit that fits an effect lacks something; the nearest first.</summary>
    public sealed record Lacking(Effect Effect, ImmutableArray<(PolicyRule Permit, RuleLack Lack)> Permits) : RuleVerdict;
}

/// <summary>What a permit lacks; the later, the nearer it came.</summary>
public enum RuleLack
{
    /// <summary>It is for other callers, or for requests alone.</summary>
    Caller,

    /// <summary>It has ended.</summary>
    Ended,

    /// <summary>Approvals of those whom it names.</summary>
    Approvals,

    /// <summary>All effects together are more than one signature may let out.</summary>
    Each,

    /// <summary>What is left of a limit over time.</summary>
    Total,
}
