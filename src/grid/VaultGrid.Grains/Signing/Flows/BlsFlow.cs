using VaultGrid.Crypto.Bls12381;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>Threshold BLS (ThresholdBls/SPEC.md): no nonces and no rounds. Each signer answers its opening with its share.</summary>
internal sealed class BlsFlow : ISessionFlow
{
    public string Protocol => "bls";

    public Outcome<IExpectedSignature> Expect(ThresholdKey key, SigningJob job) =>
        job.ReadIntent().Then(intent => intent.MessageFor(key.Kind)).Then<IExpectedSignature>(message => new Expected(key, message));

    private sealed class Expected(ThresholdKey key, SigningSubject.Message message) : IExpectedAggregate
    {
        private readonly AwaitedSignature _awaited = new(SigningAlgorithm.Bls, key.PublicKey, message.Bytes);

        // A pairing would hold up every other use of the key for a millisecond.
        public Task<Outcome<SessionSignature>> CombineAsync(IReadOnlyList<SessionPacket> results) => Task.Run(() => Combine(results));

        public bool Accepts(SessionSignature signature) =>
            PublicBytes.Equal(signature.PublicKey.Span, key.PublicKey.Span) && _awaited.Accepts(signature.Bytes.Span);

        // A share is holder (1) ‖ σ_i (96); σ = Σ λ_i·σ_i.
        private Outcome<SessionSignature> Combine(IReadOnlyList<SessionPacket> results)
        {
            var shares = new List<(BlsScalar Index, BlsSignature Share)>();
            foreach (var packet in results)
            {
                if (
                    !packet.Result().Is(out var body, out _)
                    || body.Length != 1 + BlsSignature.Length
                    || !BlsSignature.Parse(body.Span[1..]).Is(out var share, out _)
                )
                    return SessionSignature.Invalid("a share is malformed");
                shares.Add((BlsScalar.From(body.Span[0]), share));
            }

            return shares.Count == key.Threshold && BlsSignature.Combine(shares).Is(out var signature, out _) && _awaited.Accepts(signature)
                ? new SessionSignature(signature.Compressed.ToArray(), key.PublicKey)
                : SessionSignature.Invalid("the combined shares do not verify");
        }
    }
}
