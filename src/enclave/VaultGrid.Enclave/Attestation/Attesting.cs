using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>Says what this enclave is, and judges a joiner's own word where the membership record demands that.</summary>
internal sealed class Attesting(IVaultAdapter adapter, EnclaveClock clock, SessionKeys sessions)
{
    // The clocks of two hosts, and the way between them.
    private static readonly TimeSpan Skew = TimeSpan.FromMinutes(5);

    /// <summary>The answer to a call: signed by the D key.</summary>
    /// <param name="call">The nonce and the collateral.</param>
    /// <param name="chainKeys">The hashes of this enclave's wrap keys for lineages of Trusts, which the evidence names too.</param>
    /// <param name="state">The state that they were read from.</param>
    public Outcome<SignedStatement> Say(AttestCall call, IEnumerable<Hash256> chainKeys, VaultState state)
    {
        var statement = WithEvidence(Of(call.Nonce, state), call.Collateral, chainKeys, state).ToBytes();
        return new SignedStatement(statement, state.Certificate?.Der ?? default, state.Identity!.Key!.Sign(statement));
    }

    /// <summary>What goes with a joiner's statement; null where nothing is demanded.</summary>
    public byte[]? ForJoin(Hash256 nonce, VaultState state) =>
        state.Membership is { HasDemands: true } ? Of(nonce.ToArray(), state).ToBytes() : null;

    /// <summary>
    /// Judges a joiner's before a key is sealed to it: <c>node.unattested</c>. Checked by the holder, under its own membership record.
    /// </summary>
    public Outcome<Done> Check(JoinStatement join, Hash256 joiner, VaultState state)
    {
        if (state.Membership is not { HasDemands: true } membership)
            return default(Done);
        if (join.Attestation.IsEmpty)
            return Unattested($"node {join.Joiner} doesn't say what it is, which membership record {membership.Number} demands");
        if (!Model.Attestation.Parse(join.Attestation.Span).Is(out var said, out var refusal))
            return refusal;
        if (said.Node != join.Joiner || said.DeviceKey != joiner || !PublicBytes.Equal(said.Nonce.Span, join.Nonce.AsSpan()))
            return Unattested($"what node {join.Joiner} says is of another node, key or question");
        if ((said.Time - clock.Now).Duration() > Skew)
            return Unattested($"what node {join.Joiner} says is of {said.Time:u}");
        if (membership.Adapters.Length > 0 && !membership.Adapters.Contains(said.Adapter))
            return Unattested(
                $"node {join.Joiner} rests on '{said.Adapter}'; the membership record demands {string.Join(" or ", membership.Adapters)}"
            );
        return membership.Measurements.Length == 0 || membership.Measurements.Contains(said.Measurement)
            ? default(Done)
            : Unattested(
                $"node {join.Joiner} runs a program with the measurement {said.Measurement}, which the membership record doesn't name"
            );
    }

    private Model.Attestation Of(ReadOnlyMemory<byte> nonce, VaultState state)
    {
        var said = new Model.Attestation(
            state.Node,
            adapter.Kind,
            Software.Version,
            ProgramMeasurement.Value,
            state.Identity!.KeyHash,
            clock.NowInSeconds,
            nonce
        );
        return said with { Quote = adapter.Quote(said.Quoted()) };
    }

    private Model.Attestation WithEvidence(
        Model.Attestation said,
        IReadOnlyList<ReadOnlyMemory<byte>> collateral,
        IEnumerable<Hash256> chainKeys,
        VaultState state
    )
    {
        // No caller can add to these keys, so evidence that names one shows where its private half is.
        Hash256[] keys = [.. sessions.Names, .. state.WrapKeys.Select(wrap => Hash256.Sha256(wrap.Statement.PublicKey.Span)), .. chainKeys];
        var claims = new TeeProof(default, keys, adapter.SealedTcb, [])
        {
            Root = new Hash256(state.Authorities!.Root.Thumbprint.Span),
            Membership = state.Membership?.Number ?? 0,
        };
        if (adapter.Evidence((said with { Tee = claims }).Evidenced()) is not { } made)
            return said;
        var files = TeeProof.Fitting([.. made.Certificates, .. collateral]);
        return said with { Tee = claims with { Evidence = made.Report.Bytes, Collateral = files } };
    }

    private static Refusal Unattested(string why) => new(RefusalCode.NodeUnattested, why);
}
