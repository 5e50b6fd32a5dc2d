using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Rules;

/// <summary>
/// One rule of a policy, as people read it: <c>permit transfer of USDC to clients each 5000 USDC total 50000 USDC in 1d fee 0.01 ETH by
/// payouts</c>. What it means alone; names are looked up by <see cref="PolicyRules"/>. docs/reference/rule-files.md has the clauses.
/// </summary>
public sealed class PolicyRule : IEquatable<PolicyRule>
{
    /// <summary>The longest delay: an approved request lives no longer than a week.</summary>
    public static readonly TimeSpan LongestDelay = TimeSpan.FromDays(6);

    internal const string Losses = "losses";

    private readonly string _text;

    private PolicyRule(RuleText text)
    {
        Forbids = text.Verb == RuleText.Forbid;
        Kinds = RuleKinds.Parse(text.Kinds);
        Assets = text.All<string>("of", Checked(RuleNames.IsSymbol), Same);
        Beneficiaries = text.All<string>("to", TryBeneficiary, Same);
        PayeePaths = [.. Beneficiaries.Select(payee => TryPayeePath(payee, out var path) ? path : null).OfType<PathPattern>()];
        Chains = text.All<string>("on", Checked(RuleNames.IsChain), Same);
        Paths = text.All<PathPattern>("from", TryPath, path => path.ToString());
        Contracts = text.All<string>("at", TryAddress, Same);
        Functions = text.All<RuleFunction>("calling", RuleFunction.TryParse, function => function.ToString());
        Tests = text.All<ArgumentTest>("where", ArgumentTest.TryParse, test => test.ToString());
        ExceptsLosses = !text.All<string>("except", Checked(word => word == Losses), Same).IsEmpty;
        Each = text.All<RuleAmount>("each", RuleAmount.TryParse, amount => amount.ToString());
        Totals = text.All<RuleTotal>("total", RuleTotal.TryParse, total => total.ToString());
        Fees = text.All<RuleAmount>("fee", RuleAmount.TryParse, amount => amount.ToString());
        FeeTotals = text.All<RuleTotal>("fee-total", RuleTotal.TryParse, total => total.ToString());
        Approvals = text.All<RuleQuorum>("with", RuleQuorum.TryParse, quorum => quorum.ToString());
        Callers = text.All<string>("by", Checked(IsClient), Same);
        var screeners = text.All<string>("screened", TryScreener, name => $"by {name}");
        Screener = screeners.FirstOrDefault();
        var delays = text.All<TimeSpan>("after", RuleSpan.TryParse, RuleSpan.Name);
        var ends = text.All<DateTimeOffset>("until", UtcTime.TryParse, UtcTime.Format);
        (Delay, Ends) = (delays is [var delay] ? delay : null, ends is [var end] ? end : null);
        _text = text.ToString();
        Scope = text.Without("except", "each", "total", "fee", "fee-total", "after", "until");
        Subject = text.Without("except", "each", "total", "fee", "fee-total", "after", "until", "with", "by", "screened");
        Fault = text.Fault ?? Misfit(delays.Length, ends.Length, screeners.Length);
    }

    /// <summary>True for a rule that forbids: whatever it fits, and whatever it can't be said not to fit.</summary>
    public bool Forbids { get; }

    /// <summary>The symbols behind <c>of</c>.</summary>
    public ImmutableArray<string> Assets { get; }

    /// <summary>Lists, addresses and paths behind <c>to</c>; <c>self</c> is the account that signs.</summary>
    public ImmutableArray<string> Beneficiaries { get; }

    /// <summary>The paths among the <see cref="Beneficiaries"/>: the key's own addresses there.</summary>
    public ImmutableArray<PathPattern> PayeePaths { get; }

    /// <summary>The chains behind <c>on</c>.</summary>
    public ImmutableArray<string> Chains { get; }

    /// <summary>The accounts behind <c>from</c>.</summary>
    public ImmutableArray<PathPattern> Paths { get; }

    /// <summary>The contracts behind <c>at</c>: lists and addresses.</summary>
    public ImmutableArray<string> Contracts { get; }

    /// <summary>The functions behind <c>calling</c>.</summary>
    public ImmutableArray<RuleFunction> Functions { get; }

    /// <summary>What their arguments have to be.</summary>
    public ImmutableArray<ArgumentTest> Tests { get; }

    /// <summary>True for a permit with <c>except losses</c>: it fits no effect that has a <see cref="Effects.Effect.Loss"/>.</summary>
    public bool ExceptsLosses { get; }

    /// <summary>The most that one signature lets out, behind <c>each</c>.</summary>
    public ImmutableArray<RuleAmount> Each { get; }

    /// <summary>The most that leaves in a stretch of time, behind <c>total</c>.</summary>
    public ImmutableArray<RuleTotal> Totals { get; }

    /// <summary>The most that the chain may take for one signature, behind <c>fee</c>.</summary>
    public ImmutableArray<RuleAmount> Fees { get; }

    /// <summary>The most that the chain may take in a stretch of time, whatever is paid, behind <c>fee-total</c>.</summary>
    public ImmutableArray<RuleTotal> FeeTotals { get; }

    /// <summary>Who has to approve, behind <c>with</c>; none for the policy's own quorum, or for callers.</summary>
    public ImmutableArray<RuleQuorum> Approvals { get; }

    /// <summary>The clients, by name, whose own calls it permits without approvals, behind <c>by</c>.</summary>
    public ImmutableArray<string> Callers { get; }

    /// <summary>The client, by name, who must clear each signature, behind <c>screened by</c>.</summary>
    public string? Screener { get; }

    /// <summary>How long an approved request waits, behind <c>after</c>.</summary>
    public TimeSpan? Delay { get; }

    /// <summary>Until when the rule permits, behind <c>until</c>.</summary>
    public DateTimeOffset? Ends { get; }

    /// <summary>True for a permit with <c>each</c> or <c>total</c>.</summary>
    internal bool HasAmounts => Each.Length > 0 || Totals.Length > 0;

    /// <summary>True for a permit with <c>total</c> or <c>fee-total</c>.</summary>
    internal bool IsCounted => Totals.Length > 0 || FeeTotals.Length > 0;

    /// <summary>True for a permit whose fee is limited by <see cref="DefaultFeeCeiling"/>.</summary>
    internal bool HasDefaultFeeCeiling => HasAmounts && Fees.IsEmpty && Callers.IsEmpty;

    /// <summary>True for a rule with words that policies have only since version 7.</summary>
    internal bool NeedsVersion7 => ExceptsLosses || NamesOperations || RuleKinds.FormerCalls.Any(Names);

    private bool NamesOperations => Functions.Any(function => function.Family is not null);

    /// <summary>The rule without amounts, times and <c>except</c>: what it is for, and who may. Totals are counted under it.</summary>
    internal string Scope { get; }

    /// <summary>Only what it is for.</summary>
    internal string Subject { get; }

    private uint? Kinds { get; }

    private string? Fault { get; }

    /// <summary>True where a clause names this list.</summary>
    public bool Names(string list) => Beneficiaries.Contains(list) || Contracts.Contains(list) || Tests.Any(test => test.Value == list);

    /// <summary>Reads a rule in its one spelling; <c>policy.malformed</c> says what is wrong, or how it is written.</summary>
    public static Outcome<PolicyRule> Parse(string text)
    {
        if (!Understand(text).Is(out var rule, out var refusal))
            return refusal;
        return rule._text == text ? rule : Malformed(text, $"it is written as: {rule._text}");
    }

    /// <summary>Reads a rule as people write it: with any spaces, clauses and lists in any order.</summary>
    public static Outcome<PolicyRule> Understand(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var written = RuleText.WordsOf(text);
        if (!Array.TrueForAll(written, PlainText.IsPlain))
            return new Refusal(RefusalCode.PolicyMalformed, "a rule holds characters that can't be shown plainly");

        // What doesn't begin like a rule may come from any file, also from one with a secret, and isn't quoted.
        if (written is [not (RuleText.Permit or RuleText.Forbid), ..])
            return new Refusal(RefusalCode.PolicyMalformed, $"a rule begins with '{RuleText.Permit}' or '{RuleText.Forbid}'");
        if (RuleText.Split(text, out var fault) is not { } words)
            return Malformed(text, fault!);
        var rule = new PolicyRule(words);
        return rule.Fault is null ? rule : Malformed(text, rule.Fault);
    }

    /// <inheritdoc/>
    public bool Equals(PolicyRule? other) => other?._text == _text;

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as PolicyRule);

    /// <inheritdoc/>
    public override int GetHashCode() => _text.GetHashCode(StringComparison.Ordinal);

    /// <summary>The rule in its one spelling.</summary>
    public override string ToString() => _text;

    /// <summary>True where the rule is about a kind of effect.</summary>
    internal bool Covers(Effects.EffectKind kind) =>
        !Callers.IsEmpty && RuleKinds.FormerCalls.Contains(kind) ? Names(kind) : (Kinds!.Value & RuleKinds.Bit(kind)) != 0;

    /// <summary>True where the rule names a kind itself, and doesn't only mean it by <c>any</c> or <c>readable</c>.</summary>
    internal bool Names(Effects.EffectKind kind) => RuleKinds.Names(Kinds!.Value, kind);

    private static Refusal Malformed(string text, string why) =>
        new(RefusalCode.PolicyMalformed, $"the rule {RuleText.Quoted(text)} is not valid: {why}");

    private static string Same(string text) => text;

    private static RuleText.Parser<string> Checked(Func<string, bool> isValid) =>
        (string text, [NotNullWhen(true)] out string? item) =>
        {
            item = isValid(text) ? text : null;
            return item is not null;
        };

    private static bool TryAddress(string text, [NotNullWhen(true)] out string? item)
    {
        item = text;
        return text == RuleNames.Self || RuleNames.IsName(text) || ChainFamilies.ReadAddress(text).Is(out item, out _);
    }

    private static bool TryBeneficiary(string text, [NotNullWhen(true)] out string? item)
    {
        if (!RuleNames.IsPath(text))
            return TryAddress(text, out item) || RuleNames.UnderstandAddress(text).Is(out item, out _);
        item = TryPayeePath(text, out var path) ? path.ToString() : null;
        return item is not null;
    }

    // With more open steps, coins could be paid to an address of the key that no search finds again.
    private static bool TryPayeePath(string text, [NotNullWhen(true)] out PathPattern? path)
    {
        path = null;
        return RuleNames.IsPath(text) && !text[..^1].Contains('*', StringComparison.Ordinal) && TryPath(text, out path);
    }

    // Wallets write h for a hardened step, and word processors curl the apostrophe.
    private static bool TryPath(string text, [NotNullWhen(true)] out PathPattern? path) =>
        PathPattern.TryParse(text, out path)
        || PathPattern.TryParse(text.Replace('h', '\'').Replace('H', '\'').Replace('\u2019', '\''), out path);

    private static bool IsClient(string text) => Certificates.CertificateIdentity.Client(text).Refusal is null;

    private static bool TryScreener(string text, [NotNullWhen(true)] out string? name)
    {
        name = text.Split(' ') is ["by", var client] && IsClient(client) ? client : null;
        return name is not null;
    }

    private static bool HasTwins(ImmutableArray<RuleTotal> totals) =>
        totals.DistinctBy(total => (total.Amount.Symbol, total.Window)).Count() != totals.Length;

    private string? Misfit(int delays, int ends, int screeners)
    {
        if (Kinds is null)
            return $"it names its kinds of effects: {RuleKinds.Any}, {RuleKinds.Readable}, or some of {string.Join(", ", Enum.GetValues<Effects.EffectKind>().Select(Effects.EffectKinds.Name))}";
        if (delays > 1 || ends > 1)
            return "there is one delay and one end";
        if (screeners > 1)
            return "a permit has one screener";
        if (Screener is not null && Callers.Contains(Screener))
            return "a client doesn't screen its own calls: give the screener a certificate of its own";
        if (Tests.Length > 0 && Functions.IsEmpty)
            return "'where' tests the arguments of functions that 'calling' names";
        if (Tests.Length > 0 && NamesOperations)
            return "'where' tests the arguments of a contract's functions: an instruction or a type of transaction has none";
        if (Forbids && ExceptsLosses)
            return $"'except {Losses}' belongs to permits";
        if (
            Forbids
            && (
                Each.Length > 0
                || Totals.Length > 0
                || Fees.Length > 0
                || FeeTotals.Length > 0
                || Approvals.Length > 0
                || Callers.Length > 0
                || Screener is not null
                || Delay is not null
                || Ends is not null
            )
        )
            return "a rule that forbids says only what: amounts, approvals, callers, screeners and times belong to permits";
        if (Forbids && PayeePaths.Length > 0)
            return "a path behind 'to' belongs to permits: nobody can tell that an address is none of the key's";
        if (Callers.Length > 0 && (Approvals.Length > 0 || Delay is not null))
            return "who calls without people waits for no approvals";
        if (
            Each.DistinctBy(amount => amount.Symbol).Count() != Each.Length
            || Fees.DistinctBy(amount => amount.Symbol).Count() != Fees.Length
        )
            return "an asset has one limit";
        if (HasTwins(Totals) || HasTwins(FeeTotals))
            return "an asset has one limit for each stretch of time";
        if (Approvals.DistinctBy(quorum => quorum.Group).Count() != Approvals.Length)
            return "a group is asked once";
        return Delay > LongestDelay ? $"a request waits at most {RuleSpan.Name(LongestDelay)}" : null;
    }
}
