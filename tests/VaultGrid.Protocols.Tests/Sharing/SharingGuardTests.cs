using VaultGrid.Protocols.Dise;
using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Tests.Dealing;
using static VaultGrid.Protocols.Tests.Dealing.Four;

namespace VaultGrid.Protocols.Tests.Sharing;

/// <summary>The checks that several protocols have in common.</summary>
public sealed class SharingGuardTests
{
    [Fact]
    public void Message_with_a_byte_more_or_less_is_refused()
    {
        var (list, share) = (ListOf(1, 2, 3), new SignatureShare(new(1), Group.One));
        (byte[] Bytes, Func<byte[], Refusal?> Parse)[] messages =
        [
            (list.ToBytes(), bytes => CommitList.Parse(bytes).Refusal),
            (list.Commits[0].ToBytes(), bytes => SignedMessage.Parse(bytes).Refusal),
            (VoteFor(list, 1).ToBytes(), bytes => Vote.Parse(bytes).Refusal),
            (CertificateOf(list, 1, 2).ToBytes(), bytes => QuorumCertificate.Parse(bytes).Refusal),
            (AcknowledgementOf(1, 2).ToBytes(), bytes => Acknowledgement.Parse(bytes).Refusal),
            (Key.ToBytes(), bytes => SharedKey.Parse(Group, bytes).Refusal),
            (DiseInput.Of([1], default).Value.ToBytes(), bytes => DiseInput.Parse(bytes).Refusal),
            (new NonceCommitment(new(1), Group.Generator, Key.PublicKey).ToBytes(), bytes => NonceCommitment.Parse(Group, bytes).Refusal),
            (share.ToBytes(), bytes => SignatureShare.Parse(Group, bytes).Refusal),
            (new SigningPart(share, new byte[33], new byte[33]).ToBytes(), bytes => SigningPart.Parse(Group, bytes).Refusal),
        ];

        Assert.All(messages, message =>
        {
            Assert.Null(message.Parse(message.Bytes));
            Assert.NotNull(message.Parse([.. message.Bytes, 0]));
            Assert.NotNull(message.Parse(message.Bytes[..^1]));
        });
    }

    [Fact]
    public void Proof_of_a_share_holds_for_one_holder_one_key_and_one_statement()
    {
        using var random = new SeededGenerator("proof");
        var proof = ShareProof.Make(Shares[new(1)], default, random);

        Assert.True(ShareProof.Holds(Key, new(1), default, proof));
        Assert.False(ShareProof.Holds(Key, new(2), default, proof));
        Assert.False(ShareProof.Holds(Key, new(1), Hash256.Sha256([1]), proof));
        Assert.False(ShareProof.Holds(Key, new(1), default, [.. proof, 0]));
        Assert.False(ShareProof.Holds(Ceremonies.SeededShares(Group, 5, 1)[new(1)].Key, new(1), default, proof));
    }

    [Fact]
    public void Proof_counts_only_in_the_place_of_its_share()
    {
        using var random = new SeededGenerator("count");
        var (first, third) = (ShareProof.Make(Shares[new(1)], default, random), ShareProof.Make(Shares[new(3)], default, random));

        Assert.Equal(2, ShareProof.Count(Key, default, [first, default, third]));
        Assert.Equal(1, ShareProof.Count(Key, default, [first, first, first]));
    }

    [Fact]
    public void Piece_of_a_backup_that_is_no_scalar_gives_no_key() =>
        Assert.NotNull(BackupKey.Combine(new Dictionary<PartyIndex, SecretBytes> { [new(1)] = NoScalars() }, []).Refusal);
}
