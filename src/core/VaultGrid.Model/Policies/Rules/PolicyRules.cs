using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Rules;

/// <summary>
/// What a policy permits and forbids beyond algorithms and paths, with what its rules name. Deny by default: each effect of a signature
/// needs one permit that fits it whole; any rule that forbids wins, and what such a rule can't judge counts as forbidden. Order plays no
/// part: rules stand in ordinal order, so that the same rules are the same policy. Immutable.
/// </summary>
public sealed class PolicyRules
{
    /// <summary>The most rules.</summary>
    public const int RuleLimit = 64;

    /// <summary>The most tokens, and the most groups.</summary>
    public const int NameLimit = 64;

    /// <summary>The most addresses in all lists.</summary>
    public const int AddressLimit = 1024;

    private readonly RuleMatcher[] _forbids;
    private readonly RuleMatcher[] _permits;

    private PolicyRules(
        ImmutableArray<PolicyRule> rules,
        ImmutableArray<PolicyToken> tokens,
        ImmutableArray<NamedAddress> addresses,
        ImmutableArray<ApproverGroup> groups,
        ImmutableArray<Hash256> descriptors,
        ImmutableArray<PolicyPrice> prices,
        string? depositScreener,
        RuleLookups lookups
    )
    {
        (Rules, Tokens, Addresses, Groups) = (rules, tokens, addresses, groups);
        (Descriptors, Prices, Lookups) = (descriptors, prices, lookups);
        DepositScreener = depositScreener;
        Screeners = Ordered(rules.Select(rule => rule.Screener).Append(depositScreener).OfType<string>().Distinct());
        RuleMatcher[] matchers = [.. rules.Select(rule => new RuleMatcher(rule, lookups))];
        _forbids = [.. matchers.Where(matcher => matcher.Rule.Forbids)];

        // What uses up no limit comes first.
        _permits = [.. matchers.Where(matcher => !matcher.Rule.Forbids).OrderBy(matcher => matcher.Limits.Length > 0)];
        Book = TokenBook.BuiltIn.With(tokens.Select(token => token.Token).OfType<Token>());
        NamesSelf = rules.Any(rule =>
            rule.Beneficiaries.Contains(RuleNames.Self)
            || rule.Contracts.Contains(RuleNames.Self)
            || rule.Tests.Any(test => test.Value == RuleNames.Self)
        );
    }

    /// <summary>The rules, in ordinal order.</summary>
    public ImmutableArray<PolicyRule> Rules { get; }

    /// <summary>The assets that they name, in ordinal order.</summary>
    public ImmutableArray<PolicyToken> Tokens { get; }

    /// <summary>The addresses of their lists, in ordinal order.</summary>
    public ImmutableArray<NamedAddress> Addresses { get; }

    /// <summary>The groups of approvers, in ordinal order.</summary>
    public ImmutableArray<ApproverGroup> Groups { get; }

    /// <summary>
    /// SHA-256 of the files that name functions for whoever approves (ERC-7730), in ordinal order. They change words alone, so enclaves
    /// don't read them.
    /// </summary>
    public ImmutableArray<Hash256> Descriptors { get; }

    /// <summary>What its tokens are worth in one unit of money, in ordinal order.</summary>
    public ImmutableArray<PolicyPrice> Prices { get; }

    /// <summary>The client, by name, who must clear each deposit of the key's accounts.</summary>
    public string? DepositScreener { get; }

    /// <summary>Refused deposits below these amounts are blocked at once. In ordinal order, and at most one for each token.</summary>
    public ImmutableArray<RuleAmount> BlockedBelow { get; private set; } = [];

    /// <summary>True where enclaves need the deposit screener's verdict on each sweep (<see cref="SweepMark"/>).</summary>
    public bool ScreensSweeps { get; private set; }

    /// <summary>The clients who screen payments or deposits, by name, in ordinal order.</summary>
    public ImmutableArray<string> Screeners { get; }

    /// <summary>The people who decide cases in any screener's place, by their names as clients, in ordinal order.</summary>
    public ImmutableArray<string> Reviewers { get; private set; } = [];

    /// <summary>All clients that the rules name, as callers, screeners or reviewers. The policy has to permit each.</summary>
    public IEnumerable<string> Clients => Rules.SelectMany(rule => rule.Callers).Union(Screeners).Union(Reviewers);

    /// <summary>The policy's tokens and the well-known ones, for readings.</summary>
    public TokenBook Book { get; }

    /// <summary>
    /// True where a rule asks whether something is the account that signs, so that a judgement needs its address.
    /// </summary>
    public bool NamesSelf { get; }

    /// <summary>True where a permit has a <c>total</c> or <c>fee-total</c>, so that the enclave that signs also counts.</summary>
    public bool HasTotals => Rules.Any(rule => rule.IsCounted);

    /// <summary>True where a rule says what only <see cref="KeyPolicy.VersionWithSweeps"/> can hold.</summary>
    internal bool NeedsSweepVersion => Rules.Any(rule => rule.PayeePaths.Length > 0 || rule.FeeTotals.Length > 0);

    internal RuleLookups Lookups { get; }

    internal IReadOnlyList<RuleMatcher> Permits => _permits;

    internal IReadOnlyList<RuleMatcher> Forbids => _forbids;

    /// <summary>The fee ceilings of a permit that limits amounts and names no fee, on the chains that it or its assets name.</summary>
    /// <returns>Empty for a permit with <c>fee</c> or <c>by</c>, for one without limits, and for a forbid.</returns>
    public ImmutableArray<DefaultFeeCeiling> DefaultFeeCeilingsOf(PolicyRule rule)
    {
        ArgumentNullException.ThrowIfNull(rule);
        if (!rule.HasDefaultFeeCeiling)
            return [];
        var limited = rule.Each.Concat(rule.Totals.Select(total => total.Amount)).Select(amount => amount.Symbol).ToList();
        if (limited.Contains(Lookups.Money!))
            limited.AddRange(Prices.Select(price => price.Symbol));
        var chains = rule.Chains.IsEmpty ? Tokens.Where(token => limited.Contains(token.Symbol)).Select(token => token.Chain) : rule.Chains;
        return
        [
            .. chains
                .Distinct()
                .Select(chain => ChainFamilies.Of(chain).Value.DefaultFeeCeilingOf(chain, Lookups.SymbolOf(chain, Effect.Coin))),
        ];
    }

    /// <summary>
    /// Puts rules together with what they name, in whatever order; <c>policy.malformed</c> where a name stands for nothing, or for two
    /// things.
    /// </summary>
    public static Outcome<PolicyRules> Create(
        IEnumerable<PolicyRule> rules,
        IEnumerable<PolicyToken> tokens,
        IEnumerable<NamedAddress> addresses,
        IEnumerable<ApproverGroup> groups,
        IEnumerable<Hash256>? descriptors = null
    ) => CreateWithPrices(rules, tokens, addresses, groups, descriptors ?? [], []);

    /// <summary>The same for rules with limits in money.</summary>
    public static Outcome<PolicyRules> CreateWithPrices(
        IEnumerable<PolicyRule> rules,
        IEnumerable<PolicyToken> tokens,
        IEnumerable<NamedAddress> addresses,
        IEnumerable<ApproverGroup> groups,
        IEnumerable<Hash256> descriptors,
        IEnumerable<PolicyPrice> prices
    )
    {
        var all = Ordered(rules);
        var described = Ordered(descriptors.Distinct());
        if (described.Length > NameLimit)
            return new Refusal(RefusalCode.PolicyMalformed, $"a policy has at most {NameLimit} descriptors");
        var (named, listed, asked, priced) = (Ordered(tokens), Ordered(addresses), Ordered(groups), Ordered(prices));
        if ((Fault(all, named, listed, asked) ?? PriceList.Fault(priced, named)) is { } fault)
            return new Refusal(RefusalCode.PolicyMalformed, fault);
        var lookups = new RuleLookups(named, listed, priced);
        return all.Select(rule => Fault(rule, lookups, asked)).FirstOrDefault(unknown => unknown is not null) is { } wrong
            ? new Refusal(RefusalCode.PolicyMalformed, wrong)
            : new PolicyRules(all, named, listed, asked, described, priced, depositScreener: null, lookups);
    }

    /// <summary>The same rules with this <see cref="DepositScreener"/>; <c>policy.malformed</c> where it is no client's name.</summary>
    public Outcome<PolicyRules> WithDepositScreener(string? name) =>
        name is not null && CertificateIdentity.Client(name).Refusal is not null
            ? new Refusal(RefusalCode.PolicyMalformed, "a screener is named as in its certificate: screen for vaultgrid://client/screen")
            : new PolicyRules(Rules, Tokens, Addresses, Groups, Descriptors, Prices, name, Lookups)
            {
                BlockedBelow = name is null ? [] : BlockedBelow,
                ScreensSweeps = name is not null && ScreensSweeps,
            }.WithReviewers(Reviewers);

    /// <summary>The same rules with or without <see cref="ScreensSweeps"/>, which only rules with a screener of deposits have.</summary>
    public PolicyRules WithScreenedSweeps(bool areScreened)
    {
        var copy = (PolicyRules)MemberwiseClone();
        copy.ScreensSweeps = areScreened && DepositScreener is not null;
        return copy;
    }

    /// <summary>The same rules with these <see cref="Reviewers"/>; <c>policy.malformed</c> where nothing is screened.</summary>
    public Outcome<PolicyRules> WithReviewers(IEnumerable<string> names)
    {
        var copy = (PolicyRules)MemberwiseClone();
        copy.Reviewers = Ordered(names.Distinct());
        return ReviewerList.Fault(copy.Reviewers, Screeners) is { } fault ? new Refusal(RefusalCode.PolicyMalformed, fault) : copy;
    }

    /// <summary>The same rules with other lists and prices.</summary>
    public Outcome<PolicyRules> With(IEnumerable<NamedAddress> addresses, IEnumerable<PolicyPrice> prices) =>
        With(addresses, Groups, prices);

    /// <summary>The same rules with other groups.</summary>
    public Outcome<PolicyRules> WithGroups(IEnumerable<ApproverGroup> groups) => With(Addresses, groups, Prices);

    private Outcome<PolicyRules> With(
        IEnumerable<NamedAddress> addresses,
        IEnumerable<ApproverGroup> groups,
        IEnumerable<PolicyPrice> prices
    ) =>
        CreateWithPrices(Rules, Tokens, addresses, groups, Descriptors, prices)
            .Then(all => all.WithDepositScreener(DepositScreener))
            .Then(all => all.WithScreenedSweeps(ScreensSweeps).WithReviewers(Reviewers))
            .Then(all => all.WithBlockedBelow(BlockedBelow));

    /// <summary>The same rules with these <see cref="BlockedBelow"/>; <c>policy.malformed</c> where one is no amount of a token.</summary>
    public Outcome<PolicyRules> WithBlockedBelow(IEnumerable<RuleAmount> bounds)
    {
        var copy = (PolicyRules)MemberwiseClone();
        copy.BlockedBelow = Ordered(bounds);
        return DustBounds.Fault(copy) is { } fault ? new Refusal(RefusalCode.PolicyMalformed, fault) : copy;
    }

    /// <summary>True where a refused deposit of so many smallest units is blocked. The asset is as in <see cref="Effect.Asset"/>.</summary>
    public bool Blocks(string chain, string asset, UInt256 amount) =>
        BlockedBelow.Any(bound => bound.Symbol == Lookups.SymbolOf(chain, asset) && amount < Lookups.Count(bound));

    /// <summary>How many decimals an amount in a rule has: those of a token, or of the money. Null for any other symbol.</summary>
    public int? DecimalsOf(string symbol) => Lookups.DecimalsOf(symbol);

    /// <summary>Reads the members of a policy of version 3; null where they don't fit, which the reader then tells.</summary>
    internal static PolicyRules? Take(DocumentReader reader)
    {
        var rules = reader.All<PolicyRule>(
            "rules",
            (string text, [NotNullWhen(true)] out PolicyRule? rule) =>
            {
                if (!PolicyRule.Parse(text).Is(out rule, out var refusal))
                    reader.Fail(refusal.Detail);
                return rule is not null;
            },
            RuleLimit
        );
        var tokens = reader.All<PolicyToken>("tokens", PolicyToken.TryParse, NameLimit);
        var addresses = reader.All<NamedAddress>("addresses", NamedAddress.TryParse, AddressLimit);
        var groups = reader.All<ApproverGroup>("groups", ApproverGroup.TryParse, NameLimit);
        var descriptors = reader.Has("descriptors") ? reader.All<Hash256>("descriptors", Hash256.TryParse, NameLimit) : [];
        if (reader.Has("descriptors") && descriptors.IsEmpty)
            reader.Fail("an empty list of descriptors is written out");
        var isNewest = reader.Version >= KeyPolicy.VersionWithScreening;
        var prices = isNewest ? reader.All<PolicyPrice>("prices", PolicyPrice.TryParse, NameLimit) : [];
        var screener = isNewest && reader.Has("depositScreener") ? reader.Text("depositScreener") : null;
        var screensSweeps = screener is not null && reader.Has("sweeps");
        if (screensSweeps && reader.Text("sweeps") != "screened")
            reader.Fail("'sweeps' is \"screened\", or left out");
        var reviewers = ReviewerList.Take(reader);
        var dust = DustBounds.Take(reader);
        if (reader.Failed)
            return null;
        var read = CreateWithPrices(rules, tokens, addresses, groups, descriptors, prices);
        if (screener is not null)
            read = read.Then(all => all.WithDepositScreener(screener));
        read = read.Then(all => all.WithBlockedBelow(dust));
        if (!read.Then(all => all.WithReviewers(reviewers)).Is(out var made, out var refused))
        {
            reader.Fail(refused.Detail);
            return null;
        }

        // Each in its one spelling and place, so that one policy has one text.
        if (
            !made.Rules.SequenceEqual(rules)
            || !made.Tokens.SequenceEqual(tokens)
            || !made.Addresses.SequenceEqual(addresses)
            || !made.Groups.SequenceEqual(groups)
            || !made.Descriptors.SequenceEqual(descriptors)
            || !made.Prices.SequenceEqual(prices)
        )
            reader.Fail("rules, tokens, addresses, groups, descriptors and prices stand in ordinal order, each once");
        return made.WithScreenedSweeps(screensSweeps);
    }

    /// <summary>Why these rules can't stand in a policy; null where they can.</summary>
    internal string? Misfit(KeyPolicy policy)
    {
        if (policy.KeyId == KeyId.Provisioning)
            return "the provisioning policy signs nothing: no rules";
        if (policy.Algorithms.FirstOrDefault(SigningAlgorithms.IsRaw, (SigningAlgorithm)(-1)) is var raw and >= 0)
            return $"it has rules, and allows '{raw.Name()}': what such signatures do can't be read, so they would void the rules; leave out one or the other";
        var admins = policy.Admins.Select(admin => admin.Identity).ToHashSet(StringComparer.Ordinal);
        if (Groups.FirstOrDefault(group => !group.Identities.All(admins.Contains)) is { } group)
            return $"the group '{group.Name}' has a member that is no administrator of the key";
        var keys = policy
            .Permissions.Where(permission => permission.Operations.HasFlag(KeyOperations.Sign))
            .DistinctBy(permission => permission.Identity)
            .ToDictionary(permission => CertificateIdentity.Parse(permission.Identity).Value.Name, permission => permission.Key);
        if (Rules.SelectMany(rule => rule.Callers).FirstOrDefault(caller => !keys.ContainsKey(caller)) is { } unknown)
            return $"a rule names the caller '{unknown}', whom the permissions don't let sign: give its certificate too (--permit)";
        if (Screeners.FirstOrDefault(screener => !keys.ContainsKey(screener)) is { } absent)
            return $"the rules name the screener '{absent}', whom the permissions don't list: give its certificate too (--permit)";
        return Rules.FirstOrDefault(rule => rule.Screener is { } name && rule.Callers.Any(caller => keys[caller] == keys[name])) is { } own
            ? $"the screener '{own.Screener}' has the same key as a caller whom it screens: give it a key of its own"
            : ReviewerList.Misfit(this, keys);
    }

    /// <summary>Judges what a signature lets happen, whoever asks for it. Time grows with rules times effects.</summary>
    /// <param name="reading">What it lets happen.</param>
    /// <param name="self">The address of the account that signs, where <see cref="NamesSelf"/>.</param>
    /// <param name="quorum">How many administrators permits ask for that name no group.</param>
    public Judgement Judge(SigningReading reading, string? self, int quorum) => Judge(reading, self, quorum, ownPayee: null);

    /// <summary>The same where the reading has a <see cref="SigningReading.PayeePath"/>.</summary>
    /// <param name="reading">What it lets happen.</param>
    /// <param name="self">The address of the account that signs, where <see cref="NamesSelf"/>.</param>
    /// <param name="quorum">How many administrators permits ask for that name no group.</param>
    /// <param name="ownPayee">The key's address at that path, by <see cref="OwnPayees"/>.</param>
    public Judgement Judge(SigningReading reading, string? self, int quorum, string? ownPayee)
    {
        ArgumentNullException.ThrowIfNull(reading);
        var judged = new RuleCase(reading, self, ownPayee);

        var effects = reading.Effects.IsEmpty ? [Effect.FeeOnly(reading.Chain)] : reading.Effects;
        foreach (var effect in effects)
        {
            if (_forbids.FirstOrDefault(rule => rule.Stops(effect, judged)) is { } forbids)
                return new Judgement.Forbidden(effect, forbids.Rule);
        }

        var permits = ImmutableArray.CreateBuilder<EffectPermits>(effects.Length);
        foreach (var effect in effects)
        {
            var fitting = PermitsOf(effect, judged);
            if (fitting.IsEmpty)
                return new Judgement.Unpermitted(effect, [.. _permits.Select(permit => MisfitOf(permit, effect, judged))]);
            permits.Add(new EffectPermits(effect, fitting));
        }

        return new Judgement.Permitted(new RuleSettlement(reading, permits.ToImmutable(), Groups, quorum));
    }

    // A permit goes on signing what it signed as a call, and nothing that a forbid stopped then.
    private ImmutableArray<RuleMatcher> PermitsOf(Effect effect, RuleCase judged)
    {
        var passesAsCall = effect.AsCall is { } call && !_forbids.Any(rule => rule.Stops(call, judged));
        return
        [
            .. _permits.Where(permit =>
                permit.Match(effect, judged, out _) == Fit.Yes || (passesAsCall && permit.PermitsAsCall(effect, judged))
            ),
        ];
    }

    private static (PolicyRule Permit, string Clause) MisfitOf(RuleMatcher permit, Effect effect, RuleCase judged) =>
        (permit.Rule, permit.Match(effect, judged, out var misfit) == Fit.Yes ? "" : misfit!);

    private static ImmutableArray<T> Ordered<T>(IEnumerable<T> items)
        where T : notnull => [.. items.OrderBy(item => item.ToString(), StringComparer.Ordinal)];

    private static string? Fault(
        ImmutableArray<PolicyRule> rules,
        ImmutableArray<PolicyToken> tokens,
        ImmutableArray<NamedAddress> addresses,
        ImmutableArray<ApproverGroup> groups
    )
    {
        if (rules.Length > RuleLimit || tokens.Length > NameLimit || groups.Length > NameLimit || addresses.Length > AddressLimit)
            return $"a policy has at most {RuleLimit} rules, {NameLimit} tokens, {NameLimit} groups and {AddressLimit} addresses";
        if (tokens.Select(token => ChainFamilies.Of(token.Chain).Refusal).OfType<Refusal>().FirstOrDefault() is { } unknown)
            return unknown.Detail;
        if (rules.Distinct().Count() != rules.Length)
            return "a rule stands twice";
        if (rules.Where(rule => rule.IsCounted).GroupBy(rule => rule.Scope).Any(same => same.Skip(1).Any()))
            return "two permits differ only in amounts and times, and would count together";
        if (addresses.DistinctBy(named => (named.List, RuleNames.KeyOf(named.Address))).Count() != addresses.Length)
            return "an address stands twice in a list";
        if (groups.DistinctBy(group => group.Name).Count() != groups.Length)
            return "two groups have one name";
        if (tokens.DistinctBy(token => (token.Chain, RuleNames.KeyOf(token.Contract))).Count() != tokens.Length)
            return "a token has two symbols on one chain";
        if (tokens.DistinctBy(token => (token.Chain, token.Symbol)).Count() != tokens.Length)
            return "two tokens of one chain share a symbol";
        return tokens
            .GroupBy(token => token.Symbol, StringComparer.OrdinalIgnoreCase)
            .Any(same => same.DistinctBy(token => (token.Symbol, token.Decimals)).Skip(1).Any())
            ? "tokens that share a symbol have the same decimals and spell it alike, so that their amounts can be added"
            : null;
    }

    private static string? Fault(PolicyRule rule, RuleLookups lookups, ImmutableArray<ApproverGroup> groups)
    {
        var amounts = rule.Each.Concat(rule.Fees).Concat(rule.Totals.Concat(rule.FeeTotals).Select(total => total.Amount)).ToList();
        var symbols = rule.Assets.Concat(amounts.Select(amount => amount.Symbol));
        if (symbols.FirstOrDefault(symbol => lookups.DecimalsOf(symbol) is null) is { } symbol)
        {
            var way = lookups.SpellingOf(symbol) is { } declared
                ? $"write {declared}, as it is declared"
                : $"declare it, as in {RuleHints.TokenLines}; a unit of money needs prices, as in 'price ETH 3000 USD 2026-12-29'";
            return $"no token has the symbol {symbol}, which a rule names: {way}";
        }

        if (PriceList.Fault(rule, lookups.Money) is { } misplaced)
            return misplaced;
        if (amounts.FirstOrDefault(amount => !amount.TryCount(lookups.DecimalsOf(amount.Symbol)!.Value, out _)) is { } amount)
            return $"{amount} is no amount: it has more decimals than the token, or is too large";
        var lists = rule
            .Beneficiaries.Concat(rule.Contracts)
            .Where(name => name != RuleNames.Self)
            .Concat(rule.Tests.Where(test => test.Operator == "in").Select(test => test.Value));
        if (lists.FirstOrDefault(name => !lookups.Knows(name)) is { } list)
            return $"there is no list '{list}', which a rule names";
        var members = new HashSet<uint>();
        foreach (var quorum in rule.Approvals)
        {
            if (groups.FirstOrDefault(group => group.Name == quorum.Group) is not { } group)
                return $"there is no group '{quorum.Group}', which a rule names";
            if (group.Members.Length < quorum.Count)
                return $"'{group.Name}' has fewer than {quorum.Count} members";
            if (!group.Members.All(members.Add))
                return $"nobody counts twice: the groups of '{rule}' have members in common";
        }

        return null;
    }
}
