using System.Collections.Immutable;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>Freezes, at most one for each key, and for each of its clients and removed payees. Immutable, and equal by content.</summary>
public sealed record FreezeSet
{
    // Leaves room in a request of 64 KiB, and in a ceremony's message of 80.
    private const int MaxCarriedCharacters = 48 * 1024;
    private const string Member = "freezes";

    private FreezeSet(ImmutableArray<KeyFreeze> all) => All = all;

    /// <summary>No freezes.</summary>
    public static FreezeSet None { get; } = Of([]);

    /// <summary>Those of whole keys first, and removals last.</summary>
    public ImmutableArray<KeyFreeze> All { get; }

    /// <summary>True where there are none.</summary>
    public bool IsEmpty => All.IsEmpty;

    /// <summary>True where one of them is a payee's removal.</summary>
    public bool HasRemovals => All is [.., { Mark.Payee: not null }];

    /// <summary>Keeps the freeze of the latest round; of several in that round, the first.</summary>
    public static FreezeSet Of(IEnumerable<KeyFreeze> freezes) =>
        new(
            freezes
                .GroupBy(
                    freeze => (freeze.Key, freeze.Mark.Client, freeze.Mark.Payee),
                    (_, same) => same.MaxBy(freeze => freeze.Mark.Round)!
                )
                .OrderBy(freeze => freeze.Mark.Payee, StringComparer.Ordinal)
                .ThenBy(freeze => freeze.Mark.Client, StringComparer.Ordinal)
                .ThenBy(freeze => freeze.Key.ToString(), StringComparer.Ordinal)
                .ToImmutableArray()
        );

    /// <summary>Those that meet a condition.</summary>
    public FreezeSet Where(Func<KeyFreeze, bool> isWanted) => All.All(isWanted) ? this : new(All.Where(isWanted).ToImmutableArray());

    /// <summary>Those of one key.</summary>
    public FreezeSet OfKey(Hash256 key) => Where(freeze => freeze.Key == key);

    /// <summary>Those of one key that its policy has not lifted.</summary>
    public FreezeSet InForce(Hash256 key, KeyPolicy policy) => Where(freeze => freeze.Key == key && !freeze.Mark.IsEndedBy(policy));

    /// <summary>These without the freezes of one key that its policy has lifted.</summary>
    public FreezeSet WithoutLifted(Hash256 key, KeyPolicy policy) => Where(freeze => freeze.Key != key || !freeze.Mark.IsEndedBy(policy));

    /// <summary>Refuses a use that any of them forbids; <c>key.frozen</c>.</summary>
    /// <param name="clients">The names of the clients on whose word the key would be used.</param>
    public Refusal? Forbids(IEnumerable<string> clients) =>
        All.FirstOrDefault(freeze => freeze.Mark.Payee is null && (freeze.Mark.Client is not { } client || clients.Contains(client)))
            is { } stop
            ? new Refusal(RefusalCode.KeyFrozen, $"{stop.Mark.Subject} is frozen until the key's quorum lifts that")
            : null;

    /// <summary>Refuses a signature that benefits a removed payee; <c>policy.rules</c>.</summary>
    /// <param name="isRequest">True for a request, which ends with <c>policy.superseded</c>, so that its nonce is freed.</param>
    /// <param name="effects">What the signature lets happen; read only where a payee is removed.</param>
    public Refusal? ForbidsPaying(bool isRequest, Func<IEnumerable<Effect>> effects)
    {
        ArgumentNullException.ThrowIfNull(effects);
        return HasRemovals && effects().Select(effect => effect.Beneficiary ?? effect.Contract).OfType<string>().Any(HasRemoved)
            ? new Refusal(
                isRequest ? RefusalCode.PolicySuperseded : RefusalCode.PolicyRules,
                "the key's rules do not permit this: its quorum has removed the payee"
            )
            : null;
    }

    /// <summary>True where an address is a removed payee, in any spelling.</summary>
    public bool HasRemoved(string address) =>
        All.Any(freeze => freeze.Mark.Payee is { } payee && RuleNames.MatchKeyOf(payee) == RuleNames.MatchKeyOf(address));

    /// <summary>As many as a request or a message can carry, which is about 40. Too many must not stop a restore.</summary>
    public FreezeSet Fitting()
    {
        var length = 0;
        return new(All.TakeWhile(freeze => (length += freeze.ToString().Length) <= MaxCarriedCharacters).ToImmutableArray());
    }

    /// <summary>Writes them in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, FreezeSet freezes)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(freezes);
        writer.List(freezes.All, KeyFreeze.Write);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static FreezeSet Read(ref WireReader reader)
    {
        var listed = reader.List(int.MaxValue, KeyFreeze.Read);
        var freezes = Of(listed);
        if (!freezes.All.SequenceEqual(listed))
            reader.Fail("freezes stand in their order, each once");
        return freezes;
    }

    /// <summary>Equal by content.</summary>
    public bool Equals(FreezeSet? other) => other is not null && All.SequenceEqual(other.All);

    /// <inheritdoc/>
    public override int GetHashCode() => All.Length;

    /// <summary>True for a freeze that a request may name: enclaves take it unverified, so a lift must reach it.</summary>
    public static bool MayBeRequested(KeyFreeze freeze) =>
        FreezeCheck.Form(freeze).Refusal is null && freeze.Mark.Round <= FreezeLifts.MaxStep;

    internal void AddTo(CanonicalWriter writer)
    {
        if (!IsEmpty)
            writer.AddAll(Member, All);
    }

    internal static FreezeSet Take(DocumentReader reader)
    {
        if (!reader.Has(Member))
            return None;
        var listed = reader.All<KeyFreeze>(Member, KeyFreeze.TryParse, int.MaxValue);
        var freezes = Of(listed.Where(MayBeRequested));
        if (freezes.IsEmpty || !freezes.All.SequenceEqual(listed))
            reader.Fail($"member '{Member}' is not empty, and has freezes that can be lifted, in their order, each once");
        return freezes;
    }
}
