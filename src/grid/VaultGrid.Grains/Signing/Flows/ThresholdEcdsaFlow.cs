using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// Dealt ECDSA (ThresholdEcdsa/SPEC.md, "Messages"): one node of each of t clusters, and a chain of packets, one at a time. The last signer
/// delivers r ‖ s ‖ v.
/// </summary>
internal sealed class ThresholdEcdsaFlow : ISessionFlow
{
    private const byte Go = 4;

    public string Protocol => "threshold-ecdsa";

    public byte? RequestRound => Go;

    // All nodes of a cluster hold the same shares.
    public IEnumerable<NodeId> Compatible(IEnumerable<NodeId> ranked) => ranked.DistinctBy(node => node.Cluster);

    public int Takes(byte round, int signers) => round == Go ? signers - 1 : 1;

    public bool BeginsRequest(int place, int signers) => place < signers - 1;

    public Outcome<IExpectedSignature> Expect(ThresholdKey key, SigningJob job) => new Expected(key, job);

    private sealed class Expected(ThresholdKey key, SigningJob job) : IExpectedSignature
    {
        // Reading the request and deriving the account take a fifth of a millisecond, which would else follow the last step.
        private readonly Lazy<Task<Outcome<EcdsaVerifier>>> _verifier = new(() =>
            Task.Run(() => job.ReadIntent().Then(intent => EcdsaVerifier.Of(intent, key)))
        );

        public void Precompute() => _ = _verifier.Value;

        public async Task<Outcome<SessionSignature>> CombineAsync(IReadOnlyList<SessionPacket> results)
        {
            if (!(await _verifier.Value).Is(out var verifier, out var refusal) || !results[0].Result().Is(out var result, out refusal))
                return refusal;
            return verifier.Verify(result.Span).Then<SessionSignature>(signature => signature with { Statement = results[0].Body });
        }
    }
}
