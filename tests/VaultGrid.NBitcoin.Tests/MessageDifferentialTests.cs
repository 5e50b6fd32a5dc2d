using NBitcoin;
using NBitcoin.BIP322;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.NBitcoin.Tests;

/// <summary>Signed messages of BIP-137 and BIP-322: each library takes what the other signed.</summary>
public sealed class MessageDifferentialTests
{
    private const int Cases = 10;

    private readonly SeededBytes _random = new();

    [Theory]
    [InlineData(BitcoinAccountType.P2pkh, ScriptPubKeyType.Legacy, BitcoinMessageFormat.Legacy, SignatureType.Legacy)]
    [InlineData(BitcoinAccountType.P2wpkh, ScriptPubKeyType.Segwit, BitcoinMessageFormat.Simple, SignatureType.Simple)]
    [InlineData(BitcoinAccountType.P2tr, ScriptPubKeyType.TaprootBIP86, BitcoinMessageFormat.Simple, SignatureType.Simple)]
    public void Each_takes_what_the_other_signed(
        BitcoinAccountType type,
        ScriptPubKeyType theirType,
        BitcoinMessageFormat format,
        SignatureType theirFormat
    )
    {
        for (var i = 0; i < Cases; i++)
        {
            var secret = _random.Next(32);
            using var theirs = new Key(secret);
            using var ours = VaultGrid.Crypto.PrivateKey.Take(secret).Value;
            var text = $"message {Convert.ToBase64String(_random.Next(_random.NextInt(200)))}";
            var address = theirs.GetAddress(theirType, Network.Main);
            var message = new BitcoinMessage(text, type.AddressOf(ours.PublicKey, BitcoinNetwork.Mainnet));
            Assert.True(message.Verify(theirs.SignBIP322(address, text, theirFormat).ToBase64()), $"{_random}: {text}");

            var signature = message.Finish(format, Sign(ours, type, message.SignatureHash(format).Value.AsSpan())).Value;
            Assert.True(address.VerifyBIP322(text, signature), $"{_random}: {signature}");
        }
    }

    private static KeySignature Sign(VaultGrid.Crypto.PrivateKey key, BitcoinAccountType type, ReadOnlySpan<byte> digest)
    {
        if (type != BitcoinAccountType.P2tr)
            return new KeySignature(key.PublicKey.Compressed.ToArray(), key.Sign(digest).Compact.ToArray());
        using var pair = VaultGrid.Crypto.SchnorrKeyPair.Tweaked(key, TaprootOutput.Of(key.PublicKey.ToXOnly()).Tweak.AsSpan()).Value;
        return new KeySignature(pair.PublicKey.Bytes.ToArray(), pair.Sign(digest));
    }
}
