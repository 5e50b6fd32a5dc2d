using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>
/// Asks a key's rules before it signs. Whoever is refused hears that, and not why: nobody finds limits by trying. What decides is told by
/// `vaultgrid policy test`, where the policy is.
/// </summary>
/// <param name="limits">Counts.</param>
/// <param name="signer">Tells accounts' public keys.</param>
/// <param name="nonces">Keeps nonces.</param>
/// <param name="clearances">Verifies screeners' verdicts.</param>
internal sealed class RuleGate(LimitKeeper limits, KeySigner signer, NonceKeeper nonces, Clearances clearances)
{
    /// <summary>Completes an asker before the rules are asked.</summary>
    public Clearances Clearances => clearances;

    /// <summary>The last check of any key before it signs: its freezes, its rules, and the keepers that its request names.</summary>
    /// <param name="key">The key.</param>
    /// <param name="request">The approved request; null for an own call.</param>
    /// <param name="reading">What is signed; read only where it is needed.</param>
    /// <param name="asker">Who asks.</param>
    /// <param name="signers">All who sign together.</param>
    /// <param name="context">The call.</param>
    public Refusal? Pass(
        VaultKey key,
        RequestDocument? request,
        Func<SigningReading> reading,
        RuleAsker asker,
        IEnumerable<NodeId> signers,
        CallContext context
    )
    {
        if (request is not null && key.Policies.Current.CheckMeaning(request.Request, reading).Refusal is { } changed)
            return changed;
        if (request is not null && key.Policies.Current.Keeps(request.Request))
            asker = asker with { IsKept = true };

        // A freeze holds from when it is on disk, and a lift from when it has its witnesses.
        var freezes = context.Coming.Freezes.InForce(key.Hash, key.Policies.Current);
        if (freezes.Forbids(asker.Clients) is { } frozen)
            return frozen;
        if (freezes.ForbidsPaying(request is not null, () => reading().Effects) is { } removed)
            return removed;

        return request?.Request is SignRequest { Keepers: not null }
            ? nonces.Keep(key, request, reading(), signers, AskRules, context).Refusal
            : AskRules();

        Refusal? AskRules() =>
            key.Policies.Current.Rules is null ? null : Admit(key, reading(), asker with { Signers = [.. signers] }, context).Refusal;
    }

    /// <summary>
    /// Admits a signature under the policy in force, and counts it under its limits: <c>policy.rules</c>; <c>policy.waiting</c> for an
    /// approved request that is too early; <c>screening.waits</c> where only a verdict is lacking. Only for policies with rules; algorithm,
    /// approvals' signatures and the caller's permission were checked before.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="reading">What the signature lets happen.</param>
    /// <param name="asker">Who asks.</param>
    /// <param name="context">The call.</param>
    public Outcome<Done> Admit(VaultKey key, SigningReading reading, RuleAsker asker, CallContext context)
    {
        var ruled = new RuledVaultKey(key, limits, signer, asker, context);
        var paths = key.Policies.Current.Paths;

        // An own payee must be an address from which the key may pay again.
        var used = reading.Parts.Select(part => part.Path).Append(reading.PayeePath).OfType<DerivationPath>();
        var admitted = used.All(one => paths.Any(path => path.Allows(one))) ? Admit(ruled, reading, asker) : Refused(ruled);
        if (admitted.Refusal is null)
            clearances.Admitted(asker);
        return admitted;
    }

    /// <summary>The same for any key with rules, whose paths are not looked at.</summary>
    public static Outcome<Done> Admit(IRuledKey key, SigningReading reading, RuleAsker asker)
    {
        // Whoever names a payee's path relies on it, also where another permit would allow the payment.
        var ownPayee = OwnPayee(key, reading);
        if (reading.PayeePath is not null && (ownPayee is null || reading.Effects.All(effect => effect.Beneficiary != ownPayee)))
            return Refused(key);

        var self = key.Rules.NamesSelf ? Self(key, reading) : null;
        if (key.Rules.Judge(reading, self, key.Quorum, ownPayee) is not Judgement.Permitted permitted)
            return Unpermitted(key, asker);

        var claim = new RuleClaim
        {
            Approvers = asker.Approvers,
            Caller = asker.Caller?.Identity.Name,
            ClearedBy = asker.ClearedBy,
            SweepScreener = asker.Caller is not null && SweepMark.IsNeeded(key.Rules, reading) ? key.Rules.DepositScreener : null,
            Now = default,
            Since = permit => key.Waiting.Since(NameOf(asker, permit)),
        };
        if (!key.Reserve(reading, permitted.Settlement, claim).Is(out var verdict, out var refusal))
            return refusal;
        return verdict switch
        {
            RuleVerdict.Admitted => default(Done),
            RuleVerdict.Waiting waiting => Wait(key, asker, waiting),
            RuleVerdict.Unscreened unscreened => ScreeningRefusals.Waits(unscreened.Screeners),
            _ => Refused(key),
        };
    }

    private static Refusal Refused(IRuledKey key) => new(RefusalCode.PolicyRules, $"the rules of '{key.Name}' do not permit this");

    // Left open, it would be signed unasked once a price or rule changes back. Without an approval, anybody could find limits by this.
    private static Refusal Unpermitted(IRuledKey key, RuleAsker asker) =>
        asker is { IsKept: true, Approvers.IsEmpty: false }
            ? new(RefusalCode.PolicySuperseded, $"'{key.Name}' has a new policy, whose rules don't permit this request")
            : Refused(key);

    private static Outcome<Done> Wait(IRuledKey key, RuleAsker asker, RuleVerdict.Waiting waiting)
    {
        var kept = waiting.Begun.IsEmpty ? default(Done) : key.BeginWaiting(asker.Document, Add);
        return kept.Then<Done>(_ => new Refusal(
            RefusalCode.PolicyWaiting,
            $"the request is approved and waits until {Model.Json.UtcTime.Format(waiting.Until)}; until then administrators can reject it"
        ));

        WaitingRequests Add(WaitingRequests before) =>
            waiting.Begun.Aggregate(before, (all, permit) => all.With(NameOf(asker, permit), waiting.Now, key.Name));
    }

    // Each permit's delay runs from when on the request has the approvals that this one asks for.
    private static Hash256 NameOf(RuleAsker asker, PolicyRule permit) =>
        Hash256.Of("waiting", new WireWriter().Hash(asker.Document).Text(permit.ToString()).Written);

    private static string? OwnPayee(IRuledKey key, SigningReading reading) =>
        reading.PayeePath is { } path && key.SignerAt(path).Is(out var payee, out _)
            ? OwnPayees.AddressOf(reading.Chain, path, payee)
            : null;

    // The account that signs, as others on its chain see it; null where it has several names.
    private static string? Self(IRuledKey key, SigningReading reading)
    {
        var family = SignOnlyFamily.All.FirstOrDefault(one => one.IsChain(reading.Chain)) ?? (ChainFamily)EvmFamily.Instance;
        return reading.Parts is [{ Tweak: null } part] && key.SignerAt(part.Path).Is(out var account, out _)
            ? family.AddressOf(part.Path, account)
            : null;
    }
}
