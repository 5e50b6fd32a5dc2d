using VaultGrid.Agent.Kms;

namespace VaultGrid.Agent.Tests.Kms;

public sealed class KmsFormatTests(AgentGrid grid)
{
    private const string Head = "5661756c74477269642f6b6d732f3100" + "00112233445566778899aabbccddeeff";

    private static readonly Guid Key = new("00112233-4455-6677-8899-aabbccddeeff");

    [Fact]
    public void Blob_has_frozen_bytes()
    {
        var read = KmsBlob.FromBytes(Convert.FromHexString(Head + "0102"))!;

        Assert.Equal((Key, "0102"), (read.Key, Convert.ToHexStringLower(read.Ciphertext.Span)));
        Assert.Equal(Head + "0102", Convert.ToHexStringLower(read.ToBytes()));
    }

    [Fact]
    public void Context_has_frozen_bytes_in_the_order_of_UTF8()
    {
        // In UTF-16, U+1F511 sorts before U+FF21.
        var context = new Dictionary<string, string>
        {
            ["\U0001F511"] = "",
            ["\uFF21"] = "b",
            ["a"] = "1",
        };

        Assert.Equal(
            Head + "00000003" + "00000001610000000131" + "00000003efbca10000000162" + "00000004f09f949100000000",
            Convert.ToHexStringLower(KmsBlob.AssociatedData(Key, context))
        );
    }

    [Fact]
    public void Id_of_a_Domain_is_frozen()
    {
        var key = Symmetric(new KeyReference.OfDomain(new DomainId(Key)), KeyCustody.Domain);

        Assert.Equal(new Guid("c1df9642-2b1c-827f-801a-4e563c6548f9"), KeyIds.Of(key, KeyPlace.UsualOf(key)[0]));
    }

    [Theory]
    [InlineData("m")]
    [InlineData("m/7/*")]
    public void Id_of_a_shared_symmetric_key_is_frozen_whatever_its_policy_says(string path)
    {
        var birth = new Hash256(new byte[32]);
        var key = Symmetric(new KeyReference.Shared(birth), KeyCustody.Shared) with
        {
            Birth = birth,
            Policy = grid.Attended("any", [SigningAlgorithm.Ed25519], path),
        };

        Assert.Equal(new Guid("00c5a545-f87e-833e-a5d0-3cb29a8bd7bf"), KeyIds.Of(key, KeyPlace.UsualOf(key)[0]));
    }

    [Fact]
    public void SDKs_repeat_what_passes_and_never_what_is_final() => Assert.All(Enum.GetValues<RefusalCode>(), code =>
        {
            var isRepeated = KmsError.Of(new Refusal(code, "why")) is { Status: >= 500 } or { Type: "ThrottlingException" };
            if (code.IsRetriable())
                Assert.True(isRepeated);
            if (code.IsFinal() || code is RefusalCode.KeyUnknown or RefusalCode.PolicyRules or RefusalCode.GridUnverified)
                Assert.False(isRepeated);
        });

    private static KeyDescription Symmetric(KeyReference reference, KeyCustody custody) =>
        new()
        {
            Reference = reference,
            Name = "any",
            Custody = custody,
            Type = KeyType.Symmetric,
            Algorithms = [],
            Derivation = KeyDerivation.None,
        };
}
