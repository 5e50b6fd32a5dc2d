using VaultGrid.Crypto.Groups;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Signing;

/// <summary>FROST (Frost/SPEC.md): each signer broadcasts its nonce commitment, and then delivers its share.</summary>
internal sealed class FrostFlow : ISessionFlow
{
    private const byte CommitmentRound = 1;
    private const byte ShareRound = 2;
    private const int LongestPoint = 64;

    public string Protocol => "frost";

    public byte? RequestRound => CommitmentRound;

    public bool IsBroadcast(byte round) => round == CommitmentRound;

    public Outcome<IExpectedSignature> Expect(ThresholdKey key, SigningJob job) =>
        job.ReadIntent()
            .Then(intent => intent.MessageFor(key.Kind).Then<IExpectedSignature>(message => new Expected(key, message, intent.Path)));

    /// <summary>R ‖ Σ z_i, not yet verified; null unless exactly the threshold's shares name the same R and key.</summary>
    /// <remarks>A share is holder (1) ‖ z_i (32) ‖ R ‖ key, the last two behind their lengths. One of the signers is honest.</remarks>
    internal static SessionSignature? Sum(PrimeGroup group, int threshold, IEnumerable<SessionPacket> packets)
    {
        var (sum, count) = (group.Zero, 0);
        var (commitment, key) = (Array.Empty<byte>(), Array.Empty<byte>());
        foreach (var packet in packets.Where(packet => packet.Round == ShareRound))
        {
            if (!packet.Result().Is(out var body, out _))
                return null;
            var reader = new WireReader(body.Span);
            reader.U8();
            var z = reader.Fixed(PrimeGroup.ScalarLength);
            var r = reader.Bytes(LongestPoint);
            var account = reader.Bytes(LongestPoint);
            if (!reader.End("a signature share", out _) || !group.DecodeScalar(z).Is(out var share, out _))
                return null;
            if (count++ == 0)
                (commitment, key) = (r.ToArray(), account.ToArray());
            else if (!PublicBytes.Equal(commitment, r) || !PublicBytes.Equal(key, account))
                return null;
            sum += share;
        }

        return count == threshold ? new SessionSignature((byte[])[.. commitment, .. sum.Bytes], key) : null;
    }

    private sealed class Expected(ThresholdKey key, SigningSubject.Message message, DerivationPath path) : IExpectedAggregate
    {
        public Task<Outcome<SessionSignature>> CombineAsync(IReadOnlyList<SessionPacket> results) =>
            Task.FromResult<Outcome<SessionSignature>>(
                Sum(key.Kind.Group(), key.Threshold, results) is { } signature && Accepts(signature)
                    ? signature
                    : SessionSignature.Invalid("the sum of the shares does not verify")
            );

        // The grid derives no child or tweak of a shared key: the caller checks those.
        public bool Accepts(SessionSignature signature)
        {
            var isRoot = path.Steps.Length == 0 && message.Tweak is not { IsOutput: true };
            return (!isRoot || PublicBytes.Equal(signature.PublicKey.Span, key.PublicKey.Span))
                && MessageSignatures.Verify(message.Algorithm, signature.PublicKey.Span, message.Bytes.Span, signature.Bytes.Span);
        }
    }
}
