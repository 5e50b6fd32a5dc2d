namespace VaultGrid.Enclave;

/// <summary>Admits clients' calls, each once: the checks of <see cref="CallCheck.Admit"/> by what this enclave knows. Any thread.</summary>
internal sealed class CallGate(EnclaveClock clock, CertificateGate certificates)
{
    /// <summary>The most calls remembered: some 1,700 a second for as long as a call may live.</summary>
    public const int Capacity = 500_000;

    private readonly ReplayWindow _window = new(clock.Now, Capacity);

    /// <summary>Admits a call; it is used up then, whatever becomes of it.</summary>
    /// <param name="call">The call.</param>
    /// <param name="parameters">What came beside it.</param>
    /// <param name="state">What the enclave knows.</param>
    /// <param name="permit">Whether this caller may do this.</param>
    public Outcome<AdmittedCall> Admit(
        SignedCall call,
        ReadOnlySpan<byte> parameters,
        VaultState state,
        Func<CallBody, RoleCertificate, Outcome<Done>> permit
    ) => CallCheck.Admit(call, parameters, state.Node.Cluster, clock.Now, state.Authorities!, certificates.Cache, permit, _window);

    /// <summary>Admits a call that does the same however often it is answered.</summary>
    /// <param name="call">The call.</param>
    /// <param name="parameters">What came beside it.</param>
    /// <param name="state">What the enclave knows.</param>
    /// <param name="permit">Whether this caller may do this.</param>
    public Outcome<Done> Authorise(
        SignedCall call,
        ReadOnlySpan<byte> parameters,
        VaultState state,
        Func<CallBody, RoleCertificate, Outcome<Done>> permit
    ) => CallCheck.Authorise(call, parameters, state.Node.Cluster, clock.Now, state.Authorities!, certificates.Cache, permit);

    /// <summary>
    /// Admits a client's call to sign without people: only with a key whose rules say what clients may have signed. The rules are still to
    /// be asked.
    /// </summary>
    /// <param name="document">The call.</param>
    /// <param name="key">The key that is to sign.</param>
    /// <param name="state">What the enclave knows.</param>
    /// <param name="covered">The filler or replacement that is to be signed in place of the call's own transaction, if any.</param>
    public Outcome<RuleAsker> Asker(CallDocument document, VaultKey key, VaultState state, ApprovedRequest? covered)
    {
        RoleCertificate? client = null;
        var authorised = covered is null
            ? Authorise(document.Call, document.Parameters.Span, state, Permit)
            : CallCheck.AuthoriseCovered(
                document,
                covered.FillsGap,
                state.Node.Cluster,
                clock.Now,
                state.Authorities!,
                certificates.Cache,
                Permit
            );
        return authorised.Then<RuleAsker>(_ => new RuleAsker(document.Hash(), [], client));

        Outcome<Done> Permit(CallBody body, RoleCertificate caller)
        {
            client = caller;
            return key.Policies.Current.Rules is null
                ? new Refusal(RefusalCode.CallDenied, $"'{key.Birth.KeyId}' signs nothing that nobody approved: its policy has no rules")
                : KeyCalls.Permit(body, caller, key, SignParameters.Action);
        }
    }
}
