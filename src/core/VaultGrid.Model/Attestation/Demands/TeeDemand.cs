using System.Collections.Immutable;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tee;

/// <summary>
/// What may hold keys: code in a TEE, on which firmware and on which machines (docs/security/tees.md). Equal by content.
/// </summary>
public sealed class TeeDemand : IEquatable<TeeDemand>
{
    /// <summary>The most clauses.</summary>
    public const int Limit = 128;

    private readonly TeeClause[] _clauses;

    private TeeDemand(TeeClause[] clauses) => (_clauses, Clauses) = (clauses, [.. clauses.Select(clause => clause.ToString())]);

    /// <summary>The demand that every node meets.</summary>
    public static TeeDemand None { get; } = new([]);

    /// <summary>The clauses, ascending.</summary>
    public ImmutableArray<string> Clauses { get; }

    /// <summary>True for <see cref="None"/>.</summary>
    public bool IsEmpty => Clauses.IsEmpty;

    /// <summary>Each clause in words, the code first.</summary>
    public IEnumerable<string> Words => _clauses.OrderBy(clause => !clause.NamesCode).Select(clause => clause.Words);

    /// <summary>What whoever approves it, or relies on it, should know.</summary>
    public IEnumerable<string> Warnings
    {
        get
        {
            if (IsEmpty)
                yield return "no TEE is demanded: any member gets keys";
            foreach (var kind in _clauses.Where(clause => clause.Name == TeeClause.Root).Select(clause => clause.KindName).Distinct())
                yield return $"{kind} evidence counts under a root that isn't the maker's: whoever has its key can forge any evidence";
            foreach (var clause in _clauses.Where(clause => clause.Name == TeeClause.Adapter))
                yield return $"a store under '{clause.Value}' counts: whoever runs that can read the keys, TEE or not";
            if (Allows(TeeKind.Snp) && Named(TeeKind.Snp, TeeClause.Firmware).Count == 0)
                yield return "no lowest firmware is named for SNP, so firmware with known flaws counts";
            if (Allows(TeeKind.Snp) && !_clauses.Contains(new(TeeKind.Snp, TeeClause.Platform, TeeClause.AliasChecked)))
                yield return $"snp:platform={TeeClause.AliasChecked} isn't named, so a machine with doctored memory (BadRAM) counts";
        }
    }

    /// <summary>Makes a demand of clauses in any order.</summary>
    /// <returns>The demand; <c>input.malformed</c>, with the clause that is wrong.</returns>
    public static Outcome<TeeDemand> Of(params IEnumerable<string> clauses)
    {
        var read = new List<TeeClause>();
        foreach (var text in clauses.Distinct().Order(StringComparer.Ordinal))
        {
            if (TeeClause.Of(text) is not { } clause)
                return Wrong(
                    $"'{Shown(text)}' is no clause: expected KIND:NAME=VALUE as 'node attest' prints it, such as snp:measurement=0x…"
                );
            read.Add(clause);
        }

        if (read.Count > Limit)
            return Wrong($"a demand has at most {Limit} clauses");
        var demand = new TeeDemand([.. read]);
        if (read.Find(clause => !demand.Allows(clause.Kind)) is { } idle)
            return Wrong($"the demand has clauses for {idle.KindName}, but no measurement or signer for it");
        var floors = read.Where(clause => clause.Name == TeeClause.Firmware).CountBy(clause => (clause.Kind, clause.Subject));
        return floors.All(floor => floor.Value == 1) ? demand : Wrong("the demand has two lowest firmware levels for one processor");
    }

    /// <summary>
    /// Verifies an attestation's evidence, and compares it with this demand. An empty demand accepts any genuine evidence. The
    /// attestation's signature, nonce and time are the caller's to check.
    /// </summary>
    /// <param name="said">The attestation.</param>
    /// <param name="at">The verifier's time.</param>
    public TeeVerdict Judge(Attestation said, DateTimeOffset at)
    {
        ArgumentNullException.ThrowIfNull(said);
        if (said.Tee is not { } proof)
            return new(TeeFault.Unlisted, $"it has no evidence of a TEE, and rests on '{Shown(said.Adapter)}'");
        if (!TeeEvidence.Parse(proof.Evidence.Span).Is(out var evidence, out var refusal))
            return new(TeeFault.Forged, refusal.Detail);

        var verdict = Verify(evidence, proof.Readable(), at);

        // Only collateral that holds says what a firmware level means.
        TeeClause[] traits =
        [
            .. evidence.Traits(verdict, proof.SealedTcb).Where(trait => verdict.Fault is null || trait.Name != TeeClause.Firmware),
        ];
        if (said.Adapter != "tee")
            traits = [.. traits, new(evidence.Kind, TeeClause.Adapter, Shown(said.Adapter))];
        verdict = verdict with { Clauses = [.. traits.Select(trait => trait.ToString())] };
        if (!evidence.Data.Span.SequenceEqual([.. said.Evidenced().AsSpan(), .. new byte[Hash256.Length]]))
            return verdict with { Fault = TeeFault.Forged, Detail = "its evidence was made for another node, key or question" };
        if (verdict.Fault is not null || IsEmpty)
            return verdict;
        return Compare(evidence, traits) is { } unmet ? verdict with { Fault = unmet.Fault, Detail = unmet.Detail } : verdict;
    }

    /// <summary>The same as a refusal, <c>node.unattested</c>. An empty demand is met without evidence.</summary>
    /// <param name="said">The attestation.</param>
    /// <param name="key">The hash of the key to which a secret is about to be sealed; null if none is.</param>
    /// <param name="at">The verifier's time.</param>
    /// <param name="source">Who demands it, for the message.</param>
    public Outcome<Done> Check(Attestation said, Hash256? key, DateTimeOffset at, string source)
    {
        ArgumentNullException.ThrowIfNull(said);
        if (IsEmpty)
            return default(Done);
        if (Judge(said, at) is { Fault: not null } verdict)
            return Unmet(said.Node, source, verdict.Detail);

        // The device key outlives a downgrade, and may have been stolen under it. So its signature on the key is not enough.
        return key is not { } named || said.Tee!.Keys.Contains(named)
            ? default(Done)
            : Unmet(said.Node, source, "its evidence doesn't name the key that the secret would be sealed to");
    }

    /// <summary>
    /// The period of the collateral that an attestation needs and that ends first. Null where its evidence fails for another reason than
    /// the time.
    /// </summary>
    public ValidityPeriod? FirstToEnd(Attestation said, DateTimeOffset at)
    {
        ArgumentNullException.ThrowIfNull(said);
        if (said.Tee is not { } proof || !TeeEvidence.Parse(proof.Evidence.Span).Is(out var evidence, out _))
            return null;
        var periods = new List<ValidityPeriod>();
        var verdict = Verify(evidence, proof.Readable(), at, periods.Add);
        return verdict.Fault is null or TeeFault.Expired && periods.Count > 0 ? periods.MinBy(period => period.Until) : null;
    }

    /// <summary>The refusal of a node that doesn't meet a demand.</summary>
    public static Refusal Unmet(NodeId node, string source, string why) =>
        new(RefusalCode.NodeUnattested, $"node {node} doesn't meet the demand of {source}: {why}");

    /// <inheritdoc/>
    public bool Equals(TeeDemand? other) => other is not null && Clauses.SequenceEqual(other.Clauses);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as TeeDemand);

    /// <inheritdoc/>
    public override int GetHashCode() => Clauses.Aggregate(0, HashCode.Combine);

    private static Refusal Wrong(string why) => new(RefusalCode.InputMalformed, why);

    private static string Shown(string text) => string.Concat(text.Take(40).Select(letter => letter is >= ' ' and <= '~' ? letter : '?'));

    private bool Allows(TeeKind kind) => _clauses.Any(clause => clause.Kind == kind && clause.NamesCode);

    private List<TeeClause> Named(TeeKind kind, string name) => [.. _clauses.Where(clause => clause.Kind == kind && clause.Name == name)];

    private TeeVerdict Verify(TeeEvidence evidence, TeeCollateral collateral, DateTimeOffset at, Action<ValidityPeriod>? onPeriod = null)
    {
        var verifier = new TeeVerifier(collateral, at)
        {
            AcceptedAdvisories = [.. Named(evidence.Kind, TeeClause.Advisory).Select(clause => clause.Value)],
            OnPeriod = onPeriod,
        };
        var verdict = verifier.Verify(evidence);
        foreach (var root in Named(evidence.Kind, TeeClause.Root).Select(clause => Hex.Decode(clause.Value)))
        {
            if (verdict.Fault == TeeFault.Untrusted)
                verdict = (verifier with { Roots = new([root], root) }).Verify(evidence);
        }

        return verdict;
    }

    private TeeVerdict? Compare(TeeEvidence evidence, TeeClause[] traits)
    {
        if (evidence is AzureReport)
            return new(TeeFault.Unlisted, "Azure's report measures the paravisor, under which any program can ask for one");
        var code = Array.Find(traits, trait => trait.Name == TeeClause.Measurement)!;
        if (!_clauses.Contains(code) && !IsReached(Named(evidence.Kind, TeeClause.Signer), traits))
            return new(TeeFault.Unlisted, $"it runs {code}, which isn't listed");

        // Code at a lower privilege has the same measurement, and may be anything that the measured code has loaded.
        if (Array.Find(traits, trait => trait.Name == TeeClause.Vmpl) is { } vmpl && !_clauses.Contains(vmpl))
            return new(TeeFault.Unsafe, $"its report was asked for at VMPL {vmpl.Value}, not 0");
        if (Array.Find(traits, trait => trait.Name == TeeClause.Adapter) is { } adapter && !_clauses.Contains(adapter))
            return new(TeeFault.Unsafe, $"its store is sealed by '{adapter.Value}', not by the TEE");
        if (Named(evidence.Kind, TeeClause.Platform).Except(traits).FirstOrDefault() is { } lacking)
            return new(TeeFault.Unsafe, $"its platform doesn't report '{lacking.Value}'");
        if (Named(evidence.Kind, TeeClause.Firmware) is { Count: > 0 } floors && !IsReached(floors, traits))
        {
            var level = Array.Find(traits, trait => trait.Name == TeeClause.Firmware);
            return new(TeeFault.Firmware, $"its firmware is {level}, and the lowest is {string.Join(" or ", floors)}");
        }

        var machines = _clauses.Where(clause => clause.Name == TeeClause.Machine).ToList();
        return machines.Count == 0 || machines.Intersect(traits).Any() ? null : new(TeeFault.Unlisted, "its machine isn't listed");
    }

    private static bool IsReached(List<TeeClause> lowest, TeeClause[] traits) =>
        lowest.Exists(one => traits.Any(trait => trait.Reaches(one)));
}
