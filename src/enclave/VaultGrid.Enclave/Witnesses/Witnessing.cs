namespace VaultGrid.Enclave;

/// <summary>
/// Both sides of the witness rule: records what others ask to have recorded, and takes what they say of this enclave's own steps
/// (Enclave/SPEC.md, "Rollback").
/// </summary>
internal sealed class Witnessing(SealedVault vault, CertificateGate certificates)
{
    /// <summary>
    /// Durably records the asker's version if it is newer than the recorded one, then signs the record. Overdue revocation lists and an
    /// expired certificate of the asker are accepted: witnessing uses no custody key, and a cluster must be able to restart after an
    /// outage.
    /// </summary>
    /// <remarks>
    /// The asker needn't be named in a membership record yet, because a replacement needs witnesses for the record that names it. Versions
    /// are recorded by device key, so an unnamed device can't change another's record. Once the cluster names its devices, unnamed ones can
    /// fill at most half of the book.
    /// </remarks>
    public Outcome<SignedStatement> Record(WitnessCall call, CallContext context)
    {
        if (!Speaker(call.Request, vault.State, isAsker: true).Is(out var asker, out var refusal))
            return refusal;
        if (!WitnessRequest.Parse(call.Request.Statement.Span).Is(out var request, out refusal))
            return refusal;
        if (request.Node != asker.Identity.Node || request.Node == vault.State.Node)
            return new Refusal(
                RefusalCode.NodeForeign,
                "the request is of another node than the certificate that came with it, or of this one"
            );

        var key = new Hash256(asker.Key.SpkiHash.Span);
        var recorded = vault.Change<WitnessBook.Record>(
            state =>
            {
                if (state.Witnessed.IsHalfFull && CertificateGate.OnceNamed(asker, state).Refusal is { } unnamed)
                    return unnamed;
                if (!state.Witnessed.With(new WitnessBook.Record(key, request.Version, request.Part)).Is(out var book, out var full))
                    return full;
                var next = ReferenceEquals(book, state.Witnessed) ? state : state.With(book);
                return new Step<WitnessBook.Record>(next, book.Find(key)!);
            },
            context
        );
        if (!recorded.Is(out var held, out refusal))
            return refusal;
        var state = vault.State;
        var statement = new WitnessStatement(state.Node, key, held.Version, held.Part, request.Nonce).ToBytes();
        return new SignedStatement(statement, vault.Certificate!.Der, state.Identity!.Key!.Sign(statement));
    }

    /// <summary>
    /// Counts witnesses' statements about this enclave. A statement that doesn't verify is ignored, because an untrusted silo carried it.
    /// </summary>
    public Outcome<WitnessNeed> Take(WitnessesCall call, CallContext context)
    {
        var state = vault.State;
        var said = new List<WitnessStatement>();
        foreach (var each in call.Said)
        {
            if (
                !Speaker(each, state, isAsker: false).Is(out var witness, out _)
                || !WitnessStatement.Parse(each.Statement.Span).Is(out var statement, out _)
            )
                continue;
            if (
                statement.Witness == witness.Identity.Node
                && statement.Witness != state.Node
                && statement.DeviceKey == state.Identity!.KeyHash
                && vault.MayWitness(CertificateGate.DeviceOf(witness))
            )
                said.Add(statement);
        }

        return vault.TakeWitnesses(said, context);
    }

    private Outcome<RoleCertificate> Speaker(SignedStatement said, VaultState state, bool isAsker)
    {
        if (!certificates.Cache.Parse(said.Certificate.Span).Is(out var speaker, out var refusal))
            return refusal;
        var counts = Counts(speaker, state.Authorities!, isAsker, state);
        if (counts.Refusal?.Code == RefusalCode.CertificateUntrusted && !ReferenceEquals(vault.Authorities, state.Authorities))
            counts = Counts(speaker, vault.Authorities!, isAsker, state);
        if (!counts.Is(out _, out refusal))
            return refusal;
        if (speaker.Cluster != state.Node.Cluster)
            return new Refusal(RefusalCode.NodeForeign, $"{speaker} belongs to another cluster");
        return speaker.Key.VerifiesStatement(said.Statement.Span, said.Signature.Span)
            ? speaker
            : new Refusal(RefusalCode.NodeForeign, $"the signature of {speaker} is not over this statement");
    }

    // A node whose own certificate has expired accepts witnesses with expired certificates, or such a cluster could never store its
    // renewals. That is safe because the node uses no custody key until its certificate is renewed.
    private Outcome<RoleCertificate> Counts(RoleCertificate speaker, TrustedAuthorities authorities, bool isAsker, VaultState state) =>
        isAsker || state.Certificate!.NotAfter < vault.Clock.Now
            ? certificates.NowOrAtItsEnd(speaker, CertificateRole.Device, authorities)
            : certificates.Now(speaker, CertificateRole.Device, authorities, OverdueLists.Tolerated);
}
