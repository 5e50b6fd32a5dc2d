using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// ECDSA of a shared key (Dkls/SPEC.md, "Signing"): three rounds in which every signer writes to every other, and then a part from each.
/// A bad part names nobody.
/// </summary>
internal sealed class DklsFlow : ISessionFlow
{
    private const byte Request = 5;

    public string Protocol => "dkls";

    public byte? RequestRound => Request;

    public bool HasLinks => true;

    public Outcome<IExpectedSignature> Expect(ThresholdKey key, SigningJob job) =>
        job.ReadIntent()
            .Then(intent =>
                key.Kind == KeyKind.EcdsaP256
                    ? P256Verifier.Of(intent, key).Then<IExpectedSignature>(verifier => new Expected(verifier.Sum))
                    : EcdsaVerifier.Of(intent, key).Then<IExpectedSignature>(verifier => new Expected(verifier.Sum))
            );

    private sealed class Expected(Func<IReadOnlyList<ReadOnlyMemory<byte>>, Outcome<SessionSignature>> sum) : IExpectedSignature
    {
        public Task<Outcome<SessionSignature>> CombineAsync(IReadOnlyList<SessionPacket> results) => Task.FromResult(Combine(results));

        private Outcome<SessionSignature> Combine(IReadOnlyList<SessionPacket> results)
        {
            var parts = new List<ReadOnlyMemory<byte>>();
            foreach (var packet in results)
            {
                if (!packet.Result().Is(out var part, out _))
                    return SessionSignature.Invalid("a part is malformed");
                parts.Add(part);
            }

            return sum(parts);
        }
    }
}
