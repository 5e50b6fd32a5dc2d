namespace VaultGrid.Enclave;

/// <summary>Signs the enclave's state for clients (Enclave/SPEC.md, "Statements").</summary>
internal sealed class StatementModule(EnclaveClock clock, KeyUse keys) : IEnclaveModule
{
    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(EnclaveCallKind.State, StateCall.Read, (call, context) => Sign(call.Query, context.State), SignedStatement.Write);
        calls.Add<ClusterHistoryCall, ClusterHistory>(
            EnclaveCallKind.ClusterHistory,
            ClusterHistoryCall.Read,
            (_, context) => HistoryOf(context.State),
            ClusterHistory.Write
        );
    }

    private static ClusterHistory HistoryOf(VaultState state) =>
        new(state.Pins, [.. state.AdminChanges, .. state.Memberships, .. state.RootChanges]);

    // Without a path no key is used, so overdue lists don't stop the statement that shows which lists are missing.
    private Outcome<SignedStatement> Sign(StateQuery query, VaultState state)
    {
        ExtendedPublicKey? account = null;
        if (query is { Key: { } key, Path: { } path } && !keys.Account(key, path, state).Is(out account, out var refusal))
            return refusal;

        var authorities = state.Authorities!;
        var statement = new StateStatement
        {
            Node = state.Node,
            Query = query,
            Time = clock.NowInSeconds,
            Admins = state.Admins!.CurrentHash,
            Membership = state.MembershipHash,
            Root = Hash256.Sha256(authorities.Root.Der.Span),
            Lists = [.. StatedList.AllOf(authorities)],
            Key = query.Key is { } asked ? KeyStatements.Of(asked, state) : null,
            Account = account,
            Freezes = query is { Freezes: true, Key: { } frozen } ? [.. state.FreezesOf(frozen).All.Select(freeze => freeze.Mark)] : [],
        }.ToBytes();
        return new SignedStatement(statement, state.Certificate!.Der, state.Identity!.Key!.Sign(statement));
    }
}
