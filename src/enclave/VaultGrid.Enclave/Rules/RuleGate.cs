using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>
/// Asks a key's rules before it signs. Whoever is refused hears that, and not why: nobody finds limits by trying. What decides is told by
/// `vaultgrid policy test`, where the policy is.
/// </summary>
/// <param name="limits">Counts.</param>
/// <param name="signer">Tells accounts' public keys.</param>
internal sealed class RuleGate(LimitKeeper limits, KeySigner signer)
{
    private const string Waits = "request.wait";

    /// <summary>
    /// Admits a signature under the policy in force, and counts it under its limits: <c>policy.rules</c>; <c>policy.waiting</c> for an
    /// approved request that is too early. Only for policies with rules; algorithm, approvals' signatures and the caller's permission were
    /// checked before.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="reading">What the signature lets happen.</param>
    /// <param name="asker">Who asks.</param>
    /// <param name="context">The call.</param>
    public Outcome<Done> Admit(VaultKey key, SigningReading reading, RuleAsker asker, CallContext context)
    {
        var policy = key.Policies.Current;
        if (!reading.Parts.All(part => policy.Paths.Any(path => path.Allows(part.Path))))
            return Refused(key);
        var rules = policy.Rules ?? throw new InvalidOperationException("This policy has no rules.");
        if (rules.Judge(reading, rules.NamesSelf ? Self(key, reading) : null, policy.Quorum) is not Judgement.Permitted permitted)
            return Refused(key);

        var claim = new RuleClaim
        {
            Approvers = asker.Approvers,
            Caller = asker.Caller?.Identity.Name,
            Now = default,
            Since = permit => context.State.Waiting.Since(NameOf(asker, permit)),
        };
        if (!limits.Reserve(key, reading, permitted.Settlement, claim, context).Is(out var verdict, out var refusal))
            return refusal;
        return verdict switch
        {
            RuleVerdict.Admitted => default(Done),
            RuleVerdict.Waiting waiting => Wait(key, asker, waiting, context),
            _ => Refused(key),
        };
    }

    private static Refusal Refused(VaultKey key) =>
        new(RefusalCode.PolicyRules, $"the rules of '{key.Birth.KeyId}' do not permit this now");

    private static Outcome<Done> Wait(VaultKey key, RuleAsker asker, RuleVerdict.Waiting waiting, CallContext context)
    {
        var kept = waiting.Begun.IsEmpty
            ? default(Done)
            : context.Change<Done>(
                state => new Step<Done>(
                    state with
                    {
                        Waiting = waiting.Begun.Aggregate(state.Waiting, (all, permit) => all.With(NameOf(asker, permit), waiting.Now)),
                    },
                    default
                ),
                _ => new AuditNote(Waits) { Key = key.Hash, Request = asker.Document }
            );
        return kept.Then<Done>(_ => new Refusal(
            RefusalCode.PolicyWaiting,
            $"the request is approved and waits until {Model.Json.UtcTime.Format(waiting.Until)}; a change of the policy ends it"
        ));
    }

    // Each permit's delay runs from when on the request has the approvals that this one asks for.
    private static Hash256 NameOf(RuleAsker asker, PolicyRule permit) =>
        Hash256.Of("waiting", new WireWriter().Hash(asker.Document).Text(permit.ToString()).Written);

    // The account that signs, as others on its chain see it; null where it has several names.
    private string? Self(VaultKey key, SigningReading reading) =>
        reading.Parts is [{ Tweak: null } part] && signer.ExtendedPublic(key, part.Path).Is(out var account, out _)
            ? EthereumAddress.Of(account.PublicKey).ToString()
            : null;
}
