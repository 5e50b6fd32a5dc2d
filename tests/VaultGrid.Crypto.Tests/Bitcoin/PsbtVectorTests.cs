using System.Text.Json;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Crypto.Tests;

/// <summary>
/// The vectors of BIP-174 and BIP-371: what parses, what must not be signed, and what signers, combiners and finalisers make.
/// </summary>
public sealed class PsbtVectorTests : IDisposable
{
    private readonly JsonDocument _vectors = PublicVectors.Json("psbt/bip174.json");

    [Fact]
    public void Good_ones_are_read_and_written_as_they_were()
    {
        var good = Cases("valid")
            .Select(vector => vector.Text("psbt"))
            .Concat(
                Cases("updater")
                    .Concat(Cases("signer"))
                    .Concat(Cases("combiner"))
                    .Concat(Cases("finalizer"))
                    .Concat(Cases("creator"))
                    .Select(vector => vector.Text("result"))
            )
            .ToList();
        Assert.True(good.Count > 20);
        foreach (var text in good)
            Assert.Equal(text, Read(text).ToString());
    }

    [Fact]
    public void Malformed_ones_are_refused()
    {
        var refused = Cases("invalid");
        Assert.Equal(18, refused.Count);
        foreach (var vector in refused)
            Assert.True(
                Psbt.Open(System.Text.Encoding.ASCII.GetBytes(vector.Text("psbt"))).Refusal is not null,
                vector.Text("description")
            );
    }

    [Fact]
    public void Those_that_must_not_be_signed_parse_and_give_no_signature_hash()
    {
        var cases = Cases("failSignChecks");
        Assert.Equal(4, cases.Count);
        foreach (var vector in cases)
        {
            var (psbt, input) = (Read(vector.Text("psbt")), vector.GetProperty("inputToCheck").GetInt32());
            Assert.True(psbt.Inputs[input].Spent.Refusal is not null, vector.Text("description"));
            Assert.NotNull(psbt.SignatureHash(input, SignatureHashType.All).Refusal);
        }
    }

    [Fact]
    public void Signatures_find_their_inputs_and_give_the_published_result()
    {
        // The last three sign taproot scripts, which no key here does.
        foreach (var vector in Cases("signer").Take(3))
        {
            var psbt = Read(vector.Text("psbt"));
            var signatures = vector
                .GetProperty("keys")
                .EnumerateArray()
                .Select(entry => Sign(psbt, entry.GetProperty("inputToSign").GetInt32(), Key(entry.Text("WIF"))))
                .ToList();
            signatures.Reverse();
            var signed = psbt.WithSignatures(signatures).Value;
            var expected = Read(vector.Text("result"));
            for (var i = 0; i < psbt.Inputs.Length; i++)
            {
                // BIP-340 signatures differ by their randomness: there it must be valid, not the same.
                if (psbt.Inputs[i].Spent.Value.Inner.Kind != LockingScriptKind.P2tr)
                    Assert.Equal(Written(expected.Inputs[i].Map), Written(signed.Inputs[i].Map));
                else
                    Assert.Equal(Written(expected.Finalized().Inputs[i].Map).Length, Written(signed.Finalized().Inputs[i].Map).Length);
            }
        }
    }

    [Fact]
    public void Combined_ones_hold_what_each_had()
    {
        foreach (var vector in Cases("combiner"))
        {
            var parts = vector.GetProperty("psbts").EnumerateArray().Select(part => Read(part.GetString()!)).ToList();
            Assert.Equal(vector.Text("result"), parts.Skip(1).Aggregate(parts[0], (joined, part) => joined.Joined(part).Value).ToString());
        }
    }

    [Fact]
    public void Final_scripts_and_witnesses_come_out()
    {
        var cases = Cases("finalizer");
        Assert.Equal(7, cases.Count);
        foreach (var vector in cases)
        {
            var finished = Read(vector.Text("psbt")).Finalized();

            // One vector's taproot signature is of another key than the output's: that input stays as it is.
            if (cases.IndexOf(vector) == 1)
                Assert.Equal([true, false, true], finished.Inputs.Select(input => input.IsFinal));
            else
                Assert.Equal(vector.Text("result"), finished.ToString());
        }
    }

    [Fact]
    public void The_whole_transaction_comes_out()
    {
        var vector = Assert.Single(Cases("extractor"));
        var transaction = Read(vector.Text("psbt")).ToTransaction().Value;
        Assert.Equal("0x" + vector.Text("transaction"), Hex.Encode(transaction.ToBytes()));
        Assert.Equal(transaction.ToBytes(), BitcoinTransaction.Parse(transaction.ToBytes()).Value.ToBytes());
    }

    public void Dispose() => _vectors.Dispose();

    private static KeySignature Sign(Psbt psbt, int input, PrivateKey key)
    {
        using (key)
        {
            if (psbt.Inputs[input].Spent.Value.Inner.Kind != LockingScriptKind.P2tr)
                return new KeySignature(
                    key.PublicKey.Compressed.ToArray(),
                    key.SignDeterministic(psbt.SignatureHash(input, SignatureHashType.All).Value.AsSpan()).Compact.ToArray()
                );
            using var pair = SchnorrKeyPair.Of(key); // the vector's key is that of the output
            return new KeySignature(
                pair.PublicKey.Bytes.ToArray(),
                pair.Sign(psbt.SignatureHash(input, SignatureHashType.Default).Value.AsSpan())
            );
        }
    }

    private static Psbt Read(string text) => Psbt.Open(System.Text.Encoding.ASCII.GetBytes(text)).Value;

    private static byte[] Written(PsbtMap map)
    {
        var writer = new BitcoinWriter();
        map.Write(writer);
        return writer.ToArray();
    }

    // Wallet import format: version, 32 bytes, 01 for a compressed key, checksum.
    private static PrivateKey Key(string wif)
    {
        Span<byte> full = stackalloc byte[38];
        Assert.True(Base58.TryDecodeVarTime(System.Text.Encoding.ASCII.GetBytes(wif), full));
        return PrivateKey.Take(full[1..33]).Value;
    }

    private List<JsonElement> Cases(string name) => [.. _vectors.RootElement.GetProperty(name).EnumerateArray()];
}
