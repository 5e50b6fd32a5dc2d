namespace VaultGrid.Enclave;

/// <summary>
/// Checks parts of keys again while they are held (ThresholdEcdsa/SPEC.md, "Deal"): at import, at start and on audit. Outside the vault's
/// gate, and not too often.
/// </summary>
internal sealed class KeyCheck(Standing standing, TokenBucket audits)
{
    /// <summary>Checks what is stored of a key, and what is in use.</summary>
    public Outcome<Done> Check(CheckKeyCall call, VaultState state)
    {
        if (!state.Keys.Find(call.Key).Is(out var key, out var refusal))
            return refusal;
        if (!standing.Member(state, OverdueLists.Tolerated).Is(out _, out refusal))
            return refusal;
        if (!audits.TryTake())
            return new Refusal(RefusalCode.AuditRate, "keys are checked too often; wait a second");
        var outcome = key.Material.Check(key.Evidence, state.Node.Cluster);
        return outcome.Refusal is { Code: not RefusalCode.KeyUnknown } broken
            ? new Refusal(RefusalCode.KeyBroken, $"'{key.Birth.KeyId}' of node {state.Node} is broken: {broken.Detail}")
            : outcome;
    }
}
