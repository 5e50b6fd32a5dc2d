using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>
/// Looks for a way around the limits of one permit by another of the same client. It makes up harmful effects and asks the matchers that
/// enclaves use, so it knows no clause by itself, and a forbid that closes the way ends the warning.
/// </summary>
internal sealed class LoopholeSearch(PolicyRules rules, RuleMatcher open, RuleMatcher limited)
{
    public const string Opening = "LIMITS UNDONE: ";

    // Neither is in any list.
    private const string Stranger = "a stranger",
        AnyContract = "any contract";

    // Without parts and fee, so that 'from' and 'fee' stop no example.
    private static readonly RuleCase Case = new(new SigningReading { Parts = [], Effects = [] }, Self: RuleNames.Self, OwnPayee: null);

    // One warning for each open permit. Of the limits that it undoes, those on payments matter most.
    public static IEnumerable<string> In(PolicyRules rules) =>
        rules
            .Permits.Select(open =>
                rules
                    .Permits.OrderByDescending(limited => limited.Rule.Covers(EffectKind.Transfer))
                    .Select(limited => new LoopholeSearch(rules, open, limited).Warning())
                    .FirstOrDefault(found => found is not null)
            )
            .OfType<string>();

    private string? Warning()
    {
        var clients = open.Rule.Callers.Intersect(limited.Rule.Callers).ToList();
        if (clients.Count == 0 || !limited.Rule.HasAmounts || !ShareAnAccount() || Payee() is not { } payee)
            return null;
        var assets = rules.Tokens.Where(IsLimited).OrderBy(asset => asset.Contract == Effect.Coin);
        if (assets.SelectMany(asset => Harms(asset, payee)).SelectMany(Ways).FirstOrDefault(Passes) is not { } example)
            return null;
        var limits = open == limited ? "its own limits" : $"'{limited.Rule}'";
        return $"{Opening}'{open.Rule}' lets {string.Join(" and ", clients)} {example.Text}, without approvals and in spite of {limits}; "
            + "narrow that permit, or leave it to people";
    }

    private bool ShareAnAccount() =>
        open.Rule.Paths.IsEmpty || limited.Rule.Paths.IsEmpty || open.Rule.Paths.Any(path => limited.Rule.Paths.Any(path.Overlaps));

    // A permit for payees of its own, such as a cold wallet, is an exception that its author meant.
    private string? Payee() =>
        open.Rule.Beneficiaries.IsEmpty
            ? Stranger
            : rules
                .Lookups.Expand(open.Rule.Beneficiaries)
                .Intersect(rules.Lookups.Expand(limited.Rule.Beneficiaries))
                .FirstOrDefault(payee => payee != RuleNames.Self && !RuleNames.IsPath(payee));

    private bool IsLimited(PolicyToken asset) =>
        limited.LetsPass(asset)
        && (limited.Rule.Chains.IsEmpty || limited.Rule.Chains.Select(RuleNames.ChainKeyOf).Contains(RuleNames.ChainKeyOf(asset.Chain)));

    private IEnumerable<Effect> Harms(PolicyToken asset, string payee)
    {
        var isCoin = asset.Contract == Effect.Coin;
        var payment = new Effect
        {
            Kind = EffectKind.Transfer,
            Chain = asset.Chain,
            Text = $"pay all {asset.Symbol} to {payee}",
            Asset = asset.Contract,
            Amount = null,
            Beneficiary = payee,
            Contract = isCoin ? null : asset.Contract,
        };
        if (limited.Rule.Covers(EffectKind.Transfer) || limited.Rule.Covers(EffectKind.Allowance))
        {
            yield return payment;
            if (!isCoin)
                yield return payment with
                {
                    Kind = EffectKind.Allowance,
                    Text = $"allow {payee} to take all {asset.Symbol}",
                };
            if (
                open.Rule.Totals.IsEmpty
                && limited.Rule.Totals.Any(total => total.Amount.Symbol == asset.Symbol || total.Amount.Symbol == rules.Lookups.Money)
            )
                yield return payment with
                {
                    Amount = 1,
                    Text = $"{payment.Text} in many small payments",
                };
        }

        if (isCoin && limited.Rule.Covers(EffectKind.Staking))
            yield return payment with
            {
                Kind = EffectKind.Staking,
                Text = $"stake all {asset.Symbol}",
            };
        if (isCoin && limited.Rule.Covers(EffectKind.Lending))
            yield return payment with
            {
                Kind = EffectKind.Lending,
                Text = $"lend what all {asset.Symbol} yields to {payee}",
            };

        var power = payment with { Asset = null, Contract = null };
        yield return power with
        {
            Kind = EffectKind.Delegation,
            Text = $"give the whole account to the code of {payee}",
        };
        yield return power with
        {
            Kind = EffectKind.Ownership,
            Text = $"make {payee} the owner of what the account controls",
        };
        foreach (var contract in ContractsThatMove(asset))
        {
            var text = $"pay all {(isCoin ? "of any token" : asset.Symbol)} to {Stranger} by a call that can't be read";
            yield return power with
            {
                Kind = EffectKind.Call,
                Text = text,
                Contract = contract,
                Beneficiary = null,
            };
        }
    }

    private IEnumerable<string> ContractsThatMove(PolicyToken asset)
    {
        var family = ChainFamilies.Of(asset.Chain).Value;
        var own = asset.Contract == Effect.Coin ? AnyContract : asset.Contract;
        return family.HasContracts ? rules.Lookups.Expand(open.Rule.Contracts).Where(family.CanMoveFunds).Prepend(own) : [];
    }

    // The harm under each function of the permit that can do it. Whoever names a readable kind beside a function says that it can.
    private IEnumerable<Effect> Ways(Effect harm)
    {
        var family = ChainFamilies.Of(harm.Chain).Value;
        if (harm.Kind is EffectKind.Staking or EffectKind.Lending && !open.Rule.Functions.IsEmpty)
            return open.Rule.Functions.Where(one => family.BindingOf(one.Selector) == harm.Kind).Select(one => By(one.Selector, harm));
        if (!open.Rule.Covers(harm.Kind) || family.AlgorithmsWith(harm.Kind).IsEmpty)
            return [];
        if (open.Rule.Functions.IsEmpty)
            return [harm with { Function = "" }];
        var isMeant = harm.Kind != EffectKind.Call && open.Rule.Names(harm.Kind);
        var movesFunds = harm.Kind is EffectKind.Call or EffectKind.Transfer or EffectKind.Allowance;
        return from function in open.Rule.Functions
            where
                isMeant || (movesFunds && (CallReach.TokenSelectors.Contains(function.Selector) || family.CanMoveFunds(function.Selector)))
            select harm with
            {
                Function = function.Selector,
                Operation = function.Selector,
            };
    }

    // A permit for calls fits these operations too.
    private static Effect By(string operation, Effect harm)
    {
        var named = harm with { Operation = operation };
        return named with { AsCall = named with { Kind = EffectKind.Call, Asset = null, Beneficiary = null } };
    }

    private bool Passes(Effect harm) =>
        !IsForbidden(harm) && (open.Match(harm, Case, out _) == Fit.Yes || (open.PermitsAsCall(harm, Case) && !IsForbidden(harm.AsCall!)));

    // A forbid with 'from' leaves the other accounts open.
    private bool IsForbidden(Effect harm) => rules.Forbids.Any(forbid => forbid.Rule.Paths.IsEmpty && forbid.Stops(harm, Case));
}
