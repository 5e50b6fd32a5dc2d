using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>A key of the vault as <see cref="RuleGate"/> sees it during one call.</summary>
internal sealed class RuledVaultKey(VaultKey key, LimitKeeper limits, KeySigner signer, RuleAsker asker, CallContext context) : IRuledKey
{
    private const string WaitAction = "request.wait";

    public string Name => key.Birth.KeyId.ToString();

    public PolicyRules Rules => key.Policies.Current.Rules ?? throw new InvalidOperationException("This policy has no rules.");

    public int Quorum => key.Policies.Current.Quorum;

    public WaitingRequests Waiting => context.State.Waiting;

    public Outcome<byte[]> SignerAt(DerivationPath path) => signer.SignerAt(key, path);

    public Outcome<RuleVerdict> Reserve(SigningReading reading, RuleSettlement settlement, RuleClaim claim) =>
        limits.Reserve(key, reading, settlement, claim, asker, context);

    public Outcome<Done> BeginWaiting(Hash256 request, Func<WaitingRequests, WaitingRequests> add) =>
        context.Change<Done>(
            state => new Step<Done>(state.With(add(state.Waiting)), default),
            _ => new AuditNote(WaitAction) { Key = key.Hash, Request = request }
        );
}
