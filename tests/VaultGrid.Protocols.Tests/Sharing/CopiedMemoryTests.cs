using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dise;
using VaultGrid.Protocols.Repair;
using VaultGrid.Protocols.Tests.Dealing;

namespace VaultGrid.Protocols.Tests.Sharing;

/// <summary>
/// A host copies an enclave's memory, and both copies go on with the same generator: what hides a secret in one of them hides nothing in
/// the other, so it has to differ.
/// </summary>
public sealed class CopiedMemoryTests
{
    [Fact]
    public void Proofs_of_evaluations_for_two_inputs_have_two_nonces()
    {
        var share = Ceremonies.Shares(PrimeGroup.Ristretto255, 4, 1)[new(1)];
        Assert.NotEqual(Nonce(1), Nonce(2));

        // k·G = z·G − c·Y, of party, W, c and z.
        GroupElement Nonce(byte message)
        {
            using var random = new SameAgain();
            using var evaluation = DiseEvaluation.Of(share, DiseInput.Of("client:alice"u8, Tagged.Hash("test", [message])).Value, random);
            using var bytes = evaluation.ToSecret();
            var (c, z) = (
                PrimeGroup.Ristretto255.DecodeScalar(bytes.Span[33..65]).Value,
                PrimeGroup.Ristretto255.DecodeScalar(bytes.Span[65..]).Value
            );
            return PrimeGroup.Ristretto255.CombineVarTime(z, share.Key.PublicShare(share.Index), -c);
        }
    }

    [Fact]
    public void Proofs_of_one_constant_term_in_two_ceremonies_have_two_nonces()
    {
        using var polynomial = SecretPolynomial.Random(PrimeGroup.Secp256k1, 1);
        Assert.NotEqual(Nonce(1), Nonce(2));

        GroupElement Nonce(byte ceremony)
        {
            using var random = new SameAgain();
            return PossessionProof
                .Make(Tagged.Hash("test", [ceremony]), new(1), polynomial.Constant, polynomial.Commit().Constant, random)
                .R;
        }
    }

    [Fact]
    public void Parts_of_a_share_for_two_repairs_are_others()
    {
        var shares = Ceremonies.Shares(PrimeGroup.Secp256k1, 4, 1);
        var keys = new DeviceKeys(4, 1);
        Assert.NotEqual(Part(new(3)), Part(new(4)));

        byte[] Part(PartyIndex lost)
        {
            using var random = new SameAgain();
            var session = RepairSession.Of(shares[lost].Key, lost, [new(1), new(2)], Tagged.Hash("test", [])).Value;
            using var helper = RepairHelper.Start(session, shares[new(2)], keys.Of(new(2)), random);
            using var part = helper.PartFor(new(1));
            return part.Span.ToArray();
        }
    }

    private sealed class SameAgain : RandomNumberGenerator
    {
        public override void GetBytes(byte[] data) => Array.Fill(data, (byte)7);

        public override void GetBytes(Span<byte> data) => data.Fill(7);
    }
}
