namespace VaultGrid.Enclave;

/// <summary>Tells what became of a shared key here, so that any site can know it and carry its ceremonies on.</summary>
internal sealed class Holdings(Standing standing, CeremonyTable table)
{
    public Outcome<SignedStatement> Describe(DescribeHoldingCall call, VaultState state)
    {
        if (!standing.Member(state).Then(_ => state.Keys.Find(call.Key)).Is(out var key, out var refusal))
            return refusal;
        return key.Material is Share part ? Signed(key, part, state) : key.AsShared().Refusal!;
    }

    private SignedStatement Signed(VaultKey key, Share part, VaultState state)
    {
        var bound = table.BoundBy(key.Hash, state);
        var statement = new HoldingStatement(
            state.Node,
            key.Hash,
            key.Policies.CurrentHash,
            key.Policies.Current.Number,
            part.Records,
            bound?.Plan.Hash() ?? default,
            bound?.SealedDealers
        ).ToBytes();
        return new SignedStatement(statement, state.Certificate!.Der, state.Identity!.Key!.Sign(statement));
    }
}
