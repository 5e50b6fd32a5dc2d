using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>
/// Looks for a kind of effect and a chain on which all clauses of a rule can hold at once. It knows what readings say of each kind, and
/// gives a rule the benefit of every doubt.
/// </summary>
internal sealed class RuleReach(PolicyRule rule, PolicyRules rules)
{
    // They stand for the chains that neither the rule nor a token names.
    private static readonly string[] UsualChains = [.. ChainFamilies.All.SelectMany(family => family.UsualChains)];

    private readonly RuleMatcher _matcher = new(rule, rules.Lookups);

    /// <summary>Why the rule, or one of the assets or functions that it names, can never match; null where it can.</summary>
    public string? WhyNever(DateTimeOffset now)
    {
        if (rule.Ends <= now)
            return "can never match: its 'until' has passed; move it, or remove the rule";
        if (CallReach.WhyNever(rule, rules.Lookups) is { } call)
            return $"can never match {call}";
        if (rule.Fees.FirstOrDefault(fee => !rules.Lookups.IsCoin(fee.Symbol)) is { } fee)
            return $"can never match a fee of {fee}: fees are paid in a chain's own coin; name that behind 'fee'";
        if (rule.FeeTotals.FirstOrDefault(total => !rules.Lookups.IsCoin(total.Amount.Symbol)) is { } feeTotal)
            return $"can never match fees of {feeTotal}: fees are paid in a chain's own coin; name that behind 'fee-total'";
        if (NamedAssets().Select(WhyUnlimited).FirstOrDefault(why => why is not null) is { } asset)
            return $"can never match {asset}";

        // The obstacle that came last is the one of the kind and chain that the author most likely meant.
        var obstacles = Cases().Select(one => Obstacle(one.Kind, one.Chain)).ToList();
        return obstacles.Contains(null) ? null : $"can never match: {obstacles.MaxBy(obstacle => obstacle!.Step)!.Why}";
    }

    /// <summary>Why a policy's paths or algorithms leave the rule nothing to match; null where they leave something.</summary>
    public string? WhyNever(KeyPolicy policy)
    {
        if (rule.Paths.Length > 0 && !rule.Paths.Any(path => policy.Paths.Any(path.Overlaps)))
            return $"can never match: nothing behind 'from' is among the key's paths ({string.Join(", ", policy.Paths)}); correct either";

        if (rule.PayeePaths.FirstOrDefault(path => !policy.Paths.Any(path.Overlaps)) is { } payee)
            return $"can never match a payee at {payee}, which is not among the key's paths ({string.Join(", ", policy.Paths)}); correct either";

        // A forbid of what the key doesn't sign yet is a precaution.
        var possible = Cases().Where(one => Obstacle(one.Kind, one.Chain) is null).ToList();
        if (rule.Forbids || possible.Count == 0)
            return null;
        var algorithms = possible.SelectMany(one => FamilyOf(one.Chain).AlgorithmsWith(one.Kind)).Distinct().ToList();
        return algorithms.Exists(policy.Allows)
            ? null
            : $"can never match: the key signs nothing of this kind; allow the algorithm {algorithms[0].Name()}, or remove the rule";
    }

    // Rules and tokens name only chains of known families.
    private static ChainFamily FamilyOf(string chain) => ChainFamilies.Of(chain).Value;

    private static bool HasAsset(EffectKind kind) =>
        kind is EffectKind.Transfer or EffectKind.Allowance or EffectKind.Revocation || IsOfCoin(kind);

    private static bool IsOfCoin(EffectKind kind) => kind is EffectKind.Staking or EffectKind.Lending;

    private static bool IsOn(string address, string chain) =>
        address == RuleNames.Self || RuleNames.IsPath(address) || FamilyOf(chain).IsAddressOn(address, chain);

    private IEnumerable<(EffectKind Kind, string Chain)> Cases() =>
        from kind in Enum.GetValues<EffectKind>()
        where rule.Covers(kind)
        from chain in rule.Chains.IsEmpty ? UsualChains.Union(rules.Tokens.Select(token => token.Chain)) : rule.Chains
        select (kind, chain);

    // A total in a coin that nothing else names is a budget for fees, not an asset to pay.
    private IEnumerable<string> NamedAssets() =>
        rule.Assets.Length > 0
            ? rule.Assets
            : rule
                .Each.Select(amount => amount.Symbol)
                .Concat(rule.Totals.Select(total => total.Amount.Symbol).Where(symbol => !rules.Lookups.IsCoin(symbol)))
                .Where(symbol => symbol != rules.Lookups.Money);

    private string? WhyUnlimited(string symbol)
    {
        if (_matcher.LacksPrice(symbol))
            return $"{symbol}, which has no price for its limit in {rules.Lookups.Money}; add a 'price' line";
        if (rule.Each.Length > 0 && !_matcher.EachLimits(symbol))
            return $"{symbol}, for which its 'each' has no amount; add one";
        return rules.Tokens.Any(token => token.Symbol == symbol && _matcher.TotalsAllow(symbol, token.Contract == Effect.Coin))
            ? null
            : $"{symbol}, for which its 'total' has no amount; add one";
    }

    private Hindrance? Obstacle(EffectKind kind, string chain)
    {
        if (FamilyOf(chain).AlgorithmsWith(kind).IsEmpty)
            return new Hindrance(0, $"{FamilyOf(chain).Name} has no {kind.Name()}; name another kind or chain");

        // A forbid also stops what it can't judge.
        if (rule.Forbids && (kind == EffectKind.Call || (kind == EffectKind.Delegation && !rule.Names(kind))))
            return null;
        Func<EffectKind, string, string?>[] steps = [WhyNoAsset, WhyNoBeneficiary, WhyNoContract, WhyNoFunction, WhyNoFee];
        return steps
            .Select((step, place) => step(kind, chain) is { } why ? new Hindrance(place + 1, why) : null)
            .FirstOrDefault(found => found is not null);
    }

    private string? WhyNoAsset(EffectKind kind, string chain)
    {
        if (!HasAsset(kind))
        {
            if (rule.Assets.Length > 0)
                return $"an effect of kind {kind.Name()} has no asset; leave out 'of'";
            if (!rule.HasAmounts || _matcher.AllowsUncounted(kind))
                return null;
            return "a permit with 'each' or 'total' allows a call only by its function, and a delegation or ownership only by its kind";
        }

        // Taking an account's code away is a revocation without an asset.
        if (rule.Assets.IsEmpty && (!rule.HasAmounts || kind == EffectKind.Revocation))
            return null;
        var assets = AssetsOn(chain);
        if (assets.Count == 0)
            return $"none of its assets is declared on {chain}; add a 'token' line, or name another chain";
        if (IsOfCoin(kind))
            return assets.Exists(token => token.Contract == Effect.Coin)
                ? null
                : $"{kind.Name()} is counted in a chain's own coin; name that";
        return kind != EffectKind.Transfer && assets.TrueForAll(token => token.Contract == Effect.Coin)
            ? $"a chain's own coin has no {kind.Name()}; name a token"
            : null;
    }

    private List<PolicyToken> AssetsOn(string chain) =>
        [.. rules.Tokens.Where(token => RuleNames.ChainKeyOf(token.Chain) == RuleNames.ChainKeyOf(chain) && _matcher.LetsPass(token))];

    private string? WhyNoBeneficiary(EffectKind kind, string chain)
    {
        if (rule.Beneficiaries.IsEmpty || (rule.Forbids && kind == EffectKind.Deployment))
            return null;
        if (kind is EffectKind.Call or EffectKind.Deployment)
            return $"nobody can say whom a {kind.Name()} benefits; leave out 'to', and name a call's contract behind 'at'";

        var named = rules.Lookups.Expand(rule.Beneficiaries);
        if (kind == EffectKind.Message)
        {
            return FamilyOf(chain).HasSignIns && named.Any(RuleSite.Is)
                ? null
                : "only a sign-in has a beneficiary, its domain; write 'to app.example.com', or leave out 'to'";
        }

        return named.Any(address => IsOn(address, chain))
            ? null
            : $"nothing behind 'to' is an address on {chain}; name one (a domain is for sign-ins, and names are not resolved)";
    }

    private string? WhyNoContract(EffectKind kind, string chain)
    {
        if (rule.Contracts.IsEmpty && rule.Functions.IsEmpty)
            return null;
        if (!FamilyOf(chain).HasContracts)
            return $"{FamilyOf(chain).Name} has no contracts; leave out 'at' and 'calling'";
        if (kind is EffectKind.Message or EffectKind.Deployment)
            return $"a {kind.Name()} calls no contract; leave out 'at' and 'calling'";
        return rule.Contracts.IsEmpty || rules.Lookups.Expand(rule.Contracts).Any(address => IsOn(address, chain))
            ? null
            : $"nothing behind 'at' is {FamilyOf(chain).AddressHint}; name a contract";
    }

    private string? WhyNoFunction(EffectKind kind, string chain)
    {
        if (rule.Functions is [var first, ..] && rule.Functions.All(function => function.Family?.Has(chain) is false))
            return $"{first} is of {first.Family!.Name}, not of {chain}; correct the chain or the assets";

        // Coins can go along with any call, and any call can be malformed or delegated.
        var paysCoin = (rule.Assets.IsEmpty && !rule.HasAmounts) || AssetsOn(chain).Exists(token => token.Contract == Effect.Coin);
        if (kind is EffectKind.Call or EffectKind.Delegation || (kind == EffectKind.Transfer && paysCoin))
            return null;
        return CallReach.WhyNeverOfKind(rule, kind);
    }

    private string? WhyNoFee(EffectKind kind, string chain)
    {
        if (kind == EffectKind.Message)
            return null;
        var coin = rules.Lookups.SymbolOf(chain, Effect.Coin);
        if (rule.FeeTotals.Length > 0 && !rule.FeeTotals.Any(total => total.Amount.Symbol == coin))
            return $"its 'fee-total' has no amount in the coin of {chain}; declare that coin in a 'token' line, and name it there";
        return rule.Fees.IsEmpty || rule.Fees.Any(fee => fee.Symbol == coin)
            ? null
            : $"its 'fee' has no amount in the coin of {chain}; declare that coin in a 'token' line, and name it behind 'fee'";
    }

    private sealed record Hindrance(int Step, string Why);
}
