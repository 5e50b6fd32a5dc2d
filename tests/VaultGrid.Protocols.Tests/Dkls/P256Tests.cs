using System.Formats.Asn1;
using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Tests.Dkls;

public sealed class P256Tests
{
    private static readonly PrimeGroup Group = PrimeGroup.P256;

    [Theory]
    [InlineData(3, 1, 3)]
    [InlineData(4, 1, 6)]
    [InlineData(7, 2, 35)]
    public void Every_set_of_signers_makes_a_signature_that_OpenSSL_verifies(int n, int f, int sets)
    {
        using var holders = new Holders(n, f, Group).Linked([.. Enumerable.Range(1, n)]);
        Assert.Equal(sets, holders.SetsOfSigners().Count);
        foreach (var signers in holders.SetsToTry())
            AssertSigns(holders, signers, Session.NewRequest());
    }

    [Theory]
    [InlineData(0x00), InlineData(0xff)]
    public void Digest_of_zero_or_above_the_order_is_signed(byte each)
    {
        using var holders = new Holders(group: Group).Linked(1, 2);
        AssertSigns(holders, [2, 1], new(Hash256.Sha256([each]), [.. Enumerable.Repeat(each, 32)], DerivationPath.Master));
    }

    [Fact]
    public void Prepared_session_refuses_a_child_path()
    {
        using var holders = new Holders(group: Group).Linked(1, 2);
        using var session = new Session(holders, [1, 2], null).RunUpTo(DklsRound.Inputs);
        Faults.AssertNamesNobody(session.Ask(0, Session.NewRequest("m/0")), RefusalCode.InputUnsupported);
    }

    [Fact]
    public void Parts_that_give_minus_s_or_are_of_another_digest_are_refused()
    {
        using var holders = new Holders(group: Group).Linked(1, 2);
        using var session = new Session(holders, [1, 2], Session.NewRequest()).RunUpTo(DklsRound.Part);
        var digest = new Hash256(session.Request!.Message);
        Assert.Null(EcdsaParts.SumP256(session.Parts, digest).Refusal);

        ReadOnlyMemory<byte>[] negated = [.. session.Parts.Select(WithNegatedW)];
        Assert.Equal(RefusalCode.InputMalformed, EcdsaParts.SumP256(negated, digest).Refusal?.Code);
        Assert.Equal(RefusalCode.InputMalformed, EcdsaParts.SumP256(session.Parts, Hash256.Sha256([])).Refusal?.Code);

        static ReadOnlyMemory<byte> WithNegatedW(ReadOnlyMemory<byte> part) =>
            (byte[])[.. part.Span[..^32], .. (-Group.DecodeScalar(part.Span[^32..]).Value).Bytes];
    }

    private static void AssertSigns(Holders holders, int[] signers, ApprovedMessage request)
    {
        using var session = new Session(holders, signers, request).RunUpTo(DklsRound.Part);
        var (signature, key) = EcdsaParts.SumP256(session.Parts, new(request.Message)).Value;
        Assert.Equal(holders.Key.EncodePublicKey(), key.Bytes);

        using var openSsl = ECDsa.Create();
        openSsl.ImportSubjectPublicKeyInfo(key.ToSubjectPublicKeyInfo(), out _);
        Assert.True(openSsl.VerifyHash(request.Message, signature, DSASignatureFormat.Rfc3279DerSequence));

        var numbers = new AsnReader(signature, AsnEncodingRules.DER).ReadSequence();
        _ = numbers.ReadInteger();
        Assert.InRange(numbers.ReadInteger().GetBitLength(), 1, 255);
    }
}
