namespace VaultGrid.Enclave;

/// <summary>Verifies the other holders' statements of a key's counts, and signs this enclave's.</summary>
internal sealed class CountModule(EnclaveServices services, LimitKeeper limits) : IEnclaveModule
{
    /// <inheritdoc/>
    public void Register(CallTable calls) => calls.Add(EnclaveCallKind.Count, CountCall.Read, Count, SignedStatement.Write);

    /// <inheritdoc/>
    public void Stop() => limits.ReturnSlices(new CallContext(EnclaveCallKind.Count, services.Vault));

    private Outcome<SignedStatement> Count(CountCall call, CallContext context)
    {
        var state = context.State;
        if (!services.Standing.Member(state).Then(_ => state.Keys.Find(call.Key)).Is(out var key, out var refusal))
            return refusal;
        if (!key.Material.IsHeld)
            return new Refusal(RefusalCode.KeyUnknown, $"this enclave holds '{key.Birth.KeyId}' no more");
        var others = new List<CountStatement>();
        foreach (var signed in call.Others)
        {
            if (!Verify(signed, key, state).Is(out var said, out refusal))
                return refusal;
            others.Add(said);
        }

        if (!limits.State(key, call, others, context).Is(out var own, out refusal))
            return refusal;
        var bytes = own.ToBytes();
        return new SignedStatement(bytes, state.Certificate!.Der, state.Identity!.Key!.Sign(bytes));
    }

    private Outcome<CountStatement> Verify(SignedStatement signed, VaultKey key, VaultState state)
    {
        var certified =
            key.Material is Share
                ? services.Certificates.AnyDeviceNow(signed.Certificate.Span, state)
                : services.Certificates.MemberNow(signed.Certificate.Span, state);
        if (!certified.Is(out var speaker, out var refusal) || !CountStatement.Parse(signed.Statement.Span).Is(out var said, out refusal))
            return refusal;
        var device = CertificateGate.DeviceOf(speaker);
        var isHolder = device.Node == said.Node && (key.Material is not Share share || share.Holders.Contains(device));
        return isHolder && speaker.Key.VerifiesStatement(signed.Statement.Span, signed.Signature.Span)
            ? said
            : new Refusal(RefusalCode.SessionMismatch, $"the counts of node {said.Node} are not signed by that holder's device key");
    }
}
