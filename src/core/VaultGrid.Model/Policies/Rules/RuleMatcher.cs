using System.Collections.Immutable;
using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>A rule with what its names stand for: says how far an effect fits, and at which clause it doesn't.</summary>
internal sealed class RuleMatcher
{
    // The selector of multiSend(bytes), which carries calls only at Safe's own batch contracts: elsewhere it is an unknown call.
    private const string MultiSend = "0x8d80ff0a";

    // The arguments of a Safe's transaction that set its refund: gas price, token and receiver.
    private const int FirstOfRefund = 7,
        LastOfRefund = 9;

    private readonly List<(string Name, Func<Effect, RuleCase, Fit> Judge)> _clauses = [];

    // The first so many clauses say what the rule is about, and the others bound it.
    private readonly int _subjectClauses;
    private readonly RuleLookups _lookups;
    private readonly Dictionary<string, UInt256> _each;
    private readonly Dictionary<string, UInt256> _fees;
    private readonly ImmutableArray<RuleLimit> _totals;

    public RuleMatcher(PolicyRule rule, RuleLookups lookups)
    {
        (Rule, _lookups) = (rule, lookups);
        _each = rule.Each.ToDictionary(amount => amount.Symbol, lookups.Count, StringComparer.Ordinal);
        _fees = rule.Fees.ToDictionary(amount => amount.Symbol, lookups.Count, StringComparer.Ordinal);
        _totals = [.. rule.Totals.Select(total => Limit(total, isOnFees: false))];
        Limits = [.. _totals, .. rule.FeeTotals.Select(total => Limit(total, isOnFees: true))];
        _clauses.Add(("kinds", (effect, _) => Is(rule.Covers(effect.Kind))));
        AddScope(rule);
        if (rule.Functions.Length > 0)
            AddCalls(rule);
        _subjectClauses = _clauses.Count;
        if (rule.ExceptsLosses)
            _clauses.Add(("except", (effect, _) => Is(effect.Loss is null)));
        if (!rule.Forbids)
            AddAmounts();
    }

    public PolicyRule Rule { get; }

    /// <summary>Its limits over time.</summary>
    public ImmutableArray<RuleLimit> Limits { get; }

    private bool IsEachInMoney => _lookups.Money is { } money && _each.ContainsKey(money);

    private bool IsTotalInMoney => _totals.Any(limit => limit.Symbol == _lookups.Money);

    /// <summary>How far an effect fits; and the first clause that it doesn't fit well enough.</summary>
    public Fit Match(Effect effect, RuleCase judged, out string? misfit)
    {
        (var fit, misfit) = (Fit.Yes, null);
        foreach (var (name, judge) in _clauses)
        {
            var one = judge(effect, judged);
            if (one >= fit)
                continue;
            (fit, misfit) = (one, name);
            if (fit == Fit.No)
                break;
        }

        return fit;
    }

    /// <summary>
    /// True where a permit fits an effect as the call that it once was (<see cref="Effect.AsCall"/>). Its limits bound what is now read.
    /// </summary>
    public bool PermitsAsCall(Effect effect, RuleCase judged) =>
        effect.AsCall is { } call
        && Match(call, judged, out _) == Fit.Yes
        && _clauses.Skip(_subjectClauses).All(clause => clause.Judge(effect, judged) == Fit.Yes);

    /// <summary>True where a forbid may fit an effect, or names the contract or function of the call that this once was.</summary>
    public bool Stops(Effect effect, RuleCase judged)
    {
        var namesCalls = Rule.Contracts.Length > 0 || Rule.Functions.Length > 0;
        return Match(effect, judged, out _) != Fit.No || (namesCalls && effect.AsCall is { } call && Match(call, judged, out _) == Fit.Yes);
    }

    /// <summary>The symbol of an asset there; null where the policy doesn't name it.</summary>
    public string? SymbolOf(string chain, string asset) => _lookups.SymbolOf(chain, asset);

    /// <summary>The symbol that a reading's fee is paid in; null where the policy doesn't name it.</summary>
    public string? CoinOf(SigningReading reading) => _lookups.CoinOf(reading);

    /// <inheritdoc cref="RuleLookups.In"/>
    public UInt256? In(string unit, string? symbol, UInt256 amount) => _lookups.In(unit, symbol, amount);

    /// <summary>The most that one signature lets out by this permit, of an asset or in money; null for any amount.</summary>
    public UInt256? MostOf(string unit) => _each.TryGetValue(unit, out var most) ? most : null;

    /// <summary>
    /// The units in which one signature's amounts of an asset are added up: its own, and the money if <c>each</c> has it.
    /// </summary>
    public IEnumerable<string> UnitsOf(string symbol) => IsEachInMoney ? [symbol, _lookups.Money!] : [symbol];

    /// <summary>True for an asset without a price under a limit in money, which could not bound it.</summary>
    public bool LacksPrice(string symbol) => (IsEachInMoney || IsTotalInMoney) && _lookups.PriceOf(symbol) is null;

    /// <summary>True where <c>each</c> has an amount for an asset.</summary>
    public bool EachLimits(string symbol) => !LacksPrice(symbol) && (IsEachInMoney || _each.ContainsKey(symbol));

    /// <summary>
    /// True where <c>total</c> lets an asset pass. Totals in coins alone are a budget for fees, and leave a token to <c>each</c>.
    /// </summary>
    public bool TotalsAllow(string symbol, bool isCoin) =>
        !LacksPrice(symbol)
        && (
            _totals.IsEmpty
            || IsTotalInMoney
            || _totals.Any(limit => limit.Symbol == symbol)
            || (!isCoin && _each.ContainsKey(symbol) && _totals.All(limit => _lookups.IsCoin(limit.Symbol)))
        );

    /// <summary>True where <c>of</c>, <c>each</c> and <c>total</c> all let some of an asset pass.</summary>
    public bool LetsPass(PolicyToken asset) =>
        (Rule.Assets.IsEmpty || Rule.Assets.Contains(asset.Symbol))
        && (Rule.Each.IsEmpty || EachLimits(asset.Symbol))
        && TotalsAllow(asset.Symbol, asset.Contract == Effect.Coin);

    /// <summary>
    /// True where a permit with amounts allows an effect without an asset. A call needs its function named, so that the permit's author
    /// knew what it does. Whoever gets power over an account or a contract may take all that it holds, so that has to be named too.
    /// </summary>
    public bool AllowsUncounted(EffectKind kind) =>
        kind switch
        {
            EffectKind.Call => Rule.Functions.Length > 0,
            EffectKind.Delegation => Rule.Names(kind),
            EffectKind.Ownership => Rule.Names(kind) || Rule.Functions.Length > 0,
            _ => true,
        };

    private static Fit Is(bool fits) => Fits.Of(fits);

    // What isn't said of a call may be anything; of everything else nothing is left out.
    private Fit Unsaid(Effect effect) => effect.Kind == EffectKind.Call ? Fit.Unknown : Said(effect, Fit.No);

    // Calls that a carrier hides may go to any contract, with any function and arguments.
    private static Fit Hidden(Effect effect) => effect.HidesCalls ? Fit.Unknown : Fit.No;

    private static Fit Unnamed(Effect effect) => effect.HidesAssets ? Fit.Unknown : Fit.No;

    // Code that gets an account's power may pay anybody and call anything. Only a rule that names delegations speaks of the code itself.
    private Fit Said(Effect effect, Fit fit) =>
        fit == Fit.No && effect.Kind == EffectKind.Delegation && !Rule.Names(effect.Kind) ? Fit.Unknown : fit;

    private void AddScope(PolicyRule rule)
    {
        if (rule.Assets.Length > 0)
            _clauses.Add(("of", (effect, _) => Asset(effect, rule.Assets)));
        if (rule.Beneficiaries.Length > 0)
        {
            var beneficiaries = new RuleAddresses(rule.Beneficiaries, _lookups);
            _clauses.Add(("to", (effect, judged) => Beneficiary(effect, beneficiaries, judged)));
        }

        if (rule.Chains.Length > 0)
            _clauses.Add(("on", (effect, _) => Chain(effect.Chain, rule.Chains)));
        if (rule.Paths.Length > 0)
            _clauses.Add(("from", (_, judged) => Accounts(judged.Reading.Parts, rule.Paths)));
        if (rule.Contracts.Length > 0)
        {
            var contracts = new RuleAddresses(rule.Contracts, _lookups);
            _clauses.Add(("at", (effect, judged) => rule.Forbids ? AtAny(effect, contracts, judged) : AtAll(effect, contracts, judged)));
        }
    }

    private Fit Beneficiary(Effect effect, RuleAddresses listed, RuleCase judged) =>
        effect switch
        {
            // Losing an allowance benefits nobody, so a forbid stops it only by naming revocations.
            { Kind: EffectKind.Revocation, RevokedFrom: { } spender } when !Rule.Forbids || Rule.Names(effect.Kind) => listed.Has(
                spender,
                judged
            ),
            { Kind: EffectKind.Revocation } => Fit.No,
            { Kind: EffectKind.Message } => Is(effect.Beneficiary is { } site && listed.HasSite(site, onAnyPort: Rule.Forbids)),
            { Beneficiary: { } gains } when IsOwnPayee(gains, judged) => Fit.Yes,
            { Beneficiary: { } gains } => Said(effect, listed.Has(gains, judged)),
            _ => Fit.Unknown,
        };

    private bool IsOwnPayee(string address, RuleCase judged) =>
        judged is { OwnPayee: { } own, Reading.PayeePath: { } path }
        && Rule.PayeePaths.Any(pattern => pattern.Allows(path))
        && RuleNames.MatchKeyOf(own) == RuleNames.MatchKeyOf(address);

    // A forbid stops an effect for any contract on its way. Permit2 and a Safe's refund call a token that only the asset names.
    private Fit AtAny(Effect effect, RuleAddresses listed, RuleCase judged)
    {
        var others = effect.Via.Select(call => call.Contract);
        if (effect.Asset is { } token and not Effect.Coin)
            others = others.Append(token);
        var own = effect.Contract is { } contract ? Said(effect, listed.Has(contract, judged)) : Unsaid(effect);
        return Fits.Any(others.Select(other => listed.Has(other, judged)).Append(own).Append(Hidden(effect)).Append(Unnamed(effect)));
    }

    // A permit needs every contract on the way, or it would lend the power of any Safe that the account controls. Safe's batch contracts
    // have no power of their own. A transfer or revocation is known in full, so either its own contract or its carriers are enough.
    private Fit AtAll(Effect effect, RuleAddresses listed, RuleCase judged)
    {
        var carriers = effect.Via.Where(call => listed.Has(call.Contract, judged) == Fit.Yes || call.Function != MultiSend).ToList();
        var carried = carriers.Count > 0 && carriers.TrueForAll(call => listed.Has(call.Contract, judged) == Fit.Yes);
        if (effect.Contract is not { } contract)
            return Is(carried);

        var own = listed.Has(contract, judged) == Fit.Yes;

        // Coins that come with a call go to its contract, whatever the function and its arguments seem to say.
        if (effect.Asset == Effect.Coin && Rule.Functions.Length > 0)
            return Is(own);
        return Is(effect.Kind is EffectKind.Transfer or EffectKind.Revocation ? own || carried : own && (carried || carriers.Count == 0));
    }

    private void AddCalls(PolicyRule rule)
    {
        var calls = new RuleCalls(rule, _lookups);
        _clauses.Add(
            ("calling", (effect, _) => rule.Functions.Any(one => one.IsOperationOf(effect)) ? Fit.Yes : Called(effect, calls.Calling))
        );
        if (rule.Tests.IsEmpty)
            return;
        _clauses.Add(("where", (effect, judged) => Called(effect, call => calls.Where(call, judged))));

        // Tests of a Safe's payee and value say nothing of its refund, which can pay any amount of any token to anybody.
        var speaksOfRefunds =
            rule.Beneficiaries.Length > 0 || rule.Tests.Any(test => test.Argument is >= FirstOfRefund and <= LastOfRefund);
        if (!rule.Forbids && !speaksOfRefunds)
            _clauses.Add(("where", (effect, _) => Is(!effect.IsRefund)));
    }

    // A forbid stops an effect for any call on its way. A permit needs the effect's own call: one that names a carrier, such as
    // multicall, would else allow whatever that carries.
    private Fit Called(Effect effect, Func<CallFrame, Fit> fits)
    {
        var own = effect.Function is null
            ? Unsaid(effect)
            : Said(effect, fits(new CallFrame(effect.Contract ?? "", effect.Function, effect.Arguments)));
        if (Rule.Forbids)
            return Fits.Any(effect.Via.Select(fits).Append(own).Append(Hidden(effect)));

        // A Safe's plain payment has no call but the Safe's.
        return effect is { Kind: EffectKind.Transfer, Contract: null, Via: [.., var carrier] } ? fits(carrier) : own;
    }

    private void AddAmounts()
    {
        if (_each.Count > 0)
            _clauses.Add(("each", (effect, _) => Counted(effect, symbol => effect.Amount is { } amount && FitsEach(symbol, amount))));
        if (_totals.Length > 0)
        {
            _clauses.Add(
                ("total", (effect, _) =>
                    Counted(effect, symbol => effect.Amount is not null && TotalsAllow(symbol, effect.Asset == Effect.Coin))
                )
            );
        }

        // Every permit of a batch is asked about the whole fee, so the strictest one decides.
        if (Rule.HasDefaultFeeCeiling || _fees.Count > 0 || (Rule.Callers.Length > 0 && Rule.FeeTotals.IsEmpty))
            _clauses.Add(("fee", (_, judged) => Is((judged.Reading.FeeWithGaps ?? judged.Reading.Fee) <= HighestFee(judged.Reading))));
        if (Rule.FeeTotals.Length > 0)
            _clauses.Add(("fee-total", (_, judged) => Is(judged.Reading.Fee.IsZero || CountsFee(judged.Reading))));
    }

    private bool FitsEach(string symbol, UInt256 amount) =>
        EachLimits(symbol) && !UnitsOf(symbol).Any(unit => In(unit, symbol, amount) > MostOf(unit));

    private bool CountsFee(SigningReading reading) => Limits.Any(limit => limit.IsOnFees && limit.Symbol == CoinOf(reading));

    // Nobody looks at a fee that is taken without people, so a permit with 'by' allows none but what it says.
    private UInt256 HighestFee(SigningReading reading)
    {
        var coin = _lookups.CoinOf(reading);
        if (Rule.HasDefaultFeeCeiling)
            return DefaultFeeCeiling.MaxFeeOn(reading.Chain, coin);
        return coin is null ? UInt256.Zero : _fees.GetValueOrDefault(coin);
    }

    private Fit Counted(Effect effect, Func<string, bool> fits) =>
        effect.Asset is { } asset
            ? Is(_lookups.SymbolOf(effect.Chain, asset) is { } symbol && fits(symbol))
            : Is(AllowsUncounted(effect.Kind));

    private Fit Asset(Effect effect, ImmutableArray<string> symbols)
    {
        if (effect.Asset is not { } asset)
            return Fits.Any([Unsaid(effect), Unnamed(effect)]);
        if (RuleNames.IsEveryChain(effect.Chain))
            return Fit.Unknown;
        return _lookups.SymbolOf(effect.Chain, asset) is { } symbol && symbols.Contains(symbol) ? Fit.Yes : Unnamed(effect);
    }

    private static Fit Accounts(ImmutableArray<SigningPart> parts, ImmutableArray<PathPattern> paths)
    {
        var fitting = parts.Count(part => paths.Any(path => path.Allows(part.Path)));
        return fitting == parts.Length ? Fit.Yes
            : fitting == 0 ? Fit.No
            : Fit.Unknown;
    }

    private static Fit Chain(string chain, ImmutableArray<string> chains)
    {
        if (!RuleNames.IsEveryChain(chain))
            return Is(chains.Any(one => RuleNames.ChainKeyOf(one) == RuleNames.ChainKeyOf(chain)));
        return chains.Any(one => RuleNames.AreOfOneFamily(one, chain)) ? Fit.Unknown : Fit.No;
    }

    private RuleLimit Limit(RuleTotal total, bool isOnFees)
    {
        var symbol = total.Amount.Symbol;
        var decimals = _lookups.DecimalsOf(symbol)!.Value.ToString(CultureInfo.InvariantCulture);
        var name = $"{Rule.Scope} | {(isOnFees ? "fees " : "")}{symbol}/{decimals} in {RuleSpan.Name(total.Window)}";
        return new RuleLimit(name, symbol, total.Window, _lookups.Count(total.Amount)) { IsOnFees = isOnFees };
    }
}
