using NBitcoin;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Client.Tests.Keys;

public sealed class RemoteSignatureTests
{
    [Fact]
    public void Bitcoin_part_needs_its_true_recovery_id()
    {
        var account = ExtKey.CreateFromSeed(new byte[32]).Derive(new KeyPath("84'/0'/0'"));
        var key = account.Derive(new KeyPath("0/0")).PrivateKey;
        var xpub = ExtendedPublicKey.Parse(account.Neuter().ToString(Network.Main)).Value;
        var subject = new Signable(SigningAlgorithm.BitcoinMessage, PathOf("m/84'/0'/0'/0/0"), "text"u8.ToArray(), xpub);
        var signed = key.SignCompact(new uint256(subject.Explain().Value.Parts[0].Digest.ToArray()));

        Assert.Null(With((byte)signed.RecoveryId).Refusal);
        Assert.All([With((byte)(signed.RecoveryId ^ 1)), With(27), With()], wrong => Refused(RefusalCode.EnclaveFault, wrong));

        Outcome<RemoteSignature> With(params byte[] id) =>
            RemoteSignature.Of(subject, [new(key.PubKey.ToBytes(), [.. signed.Signature, .. id])]);
    }
}
