using System.Security.Cryptography;
using System.Text.Json;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Tests.Dealing;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>A link and a signature of holders 1 and 3, on which three other implementations of the specification agree.</summary>
public sealed class VectorTests
{
    private static readonly PrimeGroup Group = PrimeGroup.Secp256k1;

    [Fact]
    public void Every_message_is_the_vectors_byte_for_byte()
    {
        using var vectors = PublicVectors.Json("dkls/vectors.json");
        var root = vectors.RootElement;
        JsonElement[] places = [.. root.GetProperty("places").EnumerateArray()];
        int[] both = [0, 1];

        var transfers = both.Select(place => new BaseOt(new(Input("link/sid", 32)), place, new NamedDraws($"link/{place}"))).ToArray();
        var links = both.Select(place => transfers[place].Finish(transfers[1 - place].Body)!).ToArray();
        foreach (var place in both)
        {
            AssertIs(places[place], "linkBodySha256", SHA256.HashData(transfers[place].Body));
            AssertIs(places[place], "chosenSeed0", links[place].Own.Span[..32]);
            AssertIs(root, "linkId", links[place].Id.AsSpan());
        }

        byte[] coefficients = [.. Scalar("key").Bytes, .. Scalar("coefficient").Bytes];
        using var polynomial = SecretPolynomial.FromSecret(Group, 1, SecretBytes.Take(coefficients)).Value;
        var shares = Ceremonies.Shares(polynomial, 3, 1);
        PartyIndex[] indices = [new(1), new(3)];
        var draws = both.Select(place => new NamedDraws($"{place}")).ToArray();
        var signers = both.Select(place => new Signer(
                shares[indices[place]],
                new(Input("sid", 32)),
                indices,
                [new Link(new SealedLink(links[place])).TryLease()!],
                draws[place],
                new SecretScope()
            ))
            .ToArray();

        var first = both.Select(place => signers[place].Extend(draws[place]).Single()).ToArray();
        var second = new byte[2][];
        foreach (var place in both)
        {
            AssertIs(places[place], "commitment", first[place].AsSpan(32, 32));
            AssertIs(places[place], "foldedBits", first[place].AsSpan()[^56..^32]);
            AssertIs(places[place], "round1Sha256", SHA256.HashData(first[place]));
            Assert.Null(signers[place].Answer([first[1 - place]], draws[place], out var answers));
            AssertIs(places[place], "round2Sha256", SHA256.HashData(second[place] = answers.Single()));
        }

        var account = shares[indices[0]].Key.PublicKey + Group.Generator.MultiplyVarTime(Scalar("tau"));
        var target = new SigningTarget(new(Input("approved", 32)), Group.Reduce(Input("digest", 32)), Scalar("tau"), account);
        Assert.All(both, place => Assert.Null(signers[place].TakeAnswers([second[1 - place]])));
        var third = both.Select(place => signers[place].RevealInputs(target).Single()).ToArray();
        var parts = new ReadOnlyMemory<byte>[2];
        foreach (var place in both)
        {
            AssertIs(places[place], "round3", third[place]);
            Assert.Null(signers[place].Sign([third[1 - place]], out var part));
            AssertIs(places[place], "round4", (parts[place] = part).Span);
        }

        var (signature, key) = EcdsaParts.Sum(parts, new(Input("digest", 32))).Value;
        AssertIs(root, "publicKey", key.Compressed);
        AssertIs(root, "r", signature.R);
        AssertIs(root, "s", signature.S);
        Assert.Equal(root.GetProperty("recoveryId").GetInt32(), signature.RecoveryId);
    }

    private static void AssertIs(JsonElement vector, string name, ReadOnlySpan<byte> actual) =>
        Assert.Equal((name, vector.GetProperty(name).GetString()!), (name, Convert.ToHexStringLower(actual)));

    private static byte[] Input(string name, int length) =>
        Shake128.HashData(System.Text.Encoding.ASCII.GetBytes($"vector/{name}"), length);

    private static PublicScalar Scalar(string name) => Group.Reduce(Input(name, 64));

    private sealed class NamedDraws(string party) : IDraws
    {
        public SecretBytes Bytes(string name, int length, int? index = null) => SecretBytes.Take(Input(Name(name, index), length));

        public SecretScalar Scalar(string name, PrimeGroup group, int? index = null)
        {
            var wide = Input(Name(name, index), 64);
            if (group == PrimeGroup.Ristretto255)
                Array.Reverse(wide);
            return group.ReduceSecret(wide);
        }

        private string Name(string name, int? index) => $"{party}/{(name == "p" ? "P" : name)}{(index is null ? "" : $"/{index}")}";
    }
}
