using VaultGrid.Protocols;
using VaultGrid.Protocols.Repair;

namespace VaultGrid.Enclave;

/// <summary>The version in force of a key, for a repair of one of its shares.</summary>
internal sealed class RepairInForce(VaultKey key) : RepairSubject
{
    private Share InForce => (Share)key.Material;

    public override SharedKey Key => InForce.Key;

    public override IReadOnlyList<KeyHolder> Holders => InForce.Holders;

    public override CertifiedVersion? Certified => InForce.Certified;

    public override Outcome<RepairHelper> Help(RepairSession session, IStatementSigner signer)
    {
        if (InForce.Secret is not { } secret || !secret.TryTake(out var lease))
            return new Refusal(RefusalCode.StateConflict, "the share is just being replaced");
        using (lease)
            return RepairHelper.Start(session, lease.Value.Share, signer);
    }

    public override Outcome<Done> Take(KeyShare share, CallContext context) => ShareKeeper.Repaired(key.Hash, share, context);
}
