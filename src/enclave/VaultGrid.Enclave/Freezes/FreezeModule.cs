namespace VaultGrid.Enclave;

/// <summary>The calls that bring and list freezes. They use no key, so no expired certificate or overdue list holds them up.</summary>
internal sealed class FreezeModule : IEnclaveModule
{
    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add<FreezeCall>(EnclaveCallKind.Freeze, FreezeCall.Read, Freeze);
        calls.Add<FreezesCall, FreezeSet>(
            EnclaveCallKind.Freezes,
            FreezesCall.Read,
            (_, context) => InForce(context.State),
            FreezeSet.Write
        );

        // It must not wait behind the signatures that it is to stop.
        calls.Urge(EnclaveCallKind.Freeze);
    }

    private static Outcome<Done> Freeze(FreezeCall call, CallContext context) =>
        context.Change(state => state.Keys.Find(call.Freeze.Key).Then(key => FreezeIntake.Take(call.Freeze, key.Policies, state)));

    private static FreezeSet InForce(VaultState state) =>
        state.Freezes.Where(freeze => state.Keys.Find(freeze.Key).Is(out var key, out _) && !freeze.Mark.IsEndedBy(key.Policies.Current));
}
