using NBitcoin;
using NBitcoin.DataEncoders;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.NBitcoin.Tests;

/// <summary>Accounts of every type as wallets have them: addresses, extended public keys with their prefixes.</summary>
public sealed class AccountDifferentialTests
{
    private const int Cases = 30;

    private readonly SeededBytes _random = new();

    [Fact]
    public void Addresses_of_all_types_are_the_same_and_each_reads_the_others()
    {
        ScriptPubKeyType[] theirTypes =
        [
            ScriptPubKeyType.Legacy,
            ScriptPubKeyType.SegwitP2SH,
            ScriptPubKeyType.Segwit,
            ScriptPubKeyType.TaprootBIP86,
        ];
        foreach (var (type, theirType) in BitcoinAccountTypes.OfOneKey.Zip(theirTypes))
        {
            for (var i = 0; i < Cases; i++)
            {
                using var key = _random.PrivateKey();
                var theirKey = new PubKey(key.PublicKey.Compressed.ToArray());
                foreach (
                    var (network, theirNetwork) in ((BitcoinNetwork, Network)[])
                        [
                            (BitcoinNetwork.Mainnet, Network.Main),
                            (BitcoinNetwork.Testnet, Network.TestNet),
                            (BitcoinNetwork.Regtest, Network.RegTest),
                        ]
                )
                {
                    var (ours, theirs) = (type.AddressOf(key.PublicKey, network), theirKey.GetAddress(theirType, theirNetwork));
                    Assert.True(theirs.ToString() == ours.ToString(), $"{_random}: NBitcoin {theirs}, ours {ours}");
                    Assert.Equal(theirs.ScriptPubKey.ToBytes(), ours.Script.Bytes.ToArray());
                    Assert.Equal(ours.Script, Crypto.Bitcoin.BitcoinAddress.Parse(theirs.ToString()).Value.Script);
                }
            }
        }
    }

    [Fact]
    public void Extended_keys_say_type_and_network_by_their_first_letter()
    {
        using var wallets = Wallets.Of(_random.Next(32));
        var key = wallets.Ours.ToPublic();
        foreach (var prefix in Enum.GetValues<ExtendedKeyPrefix>())
        {
            var text = key.ToString(prefix);
            Assert.StartsWith(prefix.ToString().ToLowerInvariant(), text, StringComparison.Ordinal);

            // Only the four bytes of the version differ.
            Assert.Equal(key.ToBytes()[4..], Encoders.Base58Check.DecodeData(text)[4..]);
        }

        Assert.Equal(wallets.Theirs.Neuter().ToString(Network.TestNet), key.ToString(ExtendedKeyPrefix.Tpub));
    }
}
