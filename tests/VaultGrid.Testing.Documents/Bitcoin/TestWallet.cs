using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Testing;

/// <summary>A wallet from a fixed seed, which knows its private keys.</summary>
public sealed class TestWallet : IDisposable
{
    private readonly ExtendedPrivateKey _master;

    public TestWallet(byte seed, BitcoinAccountType type = BitcoinAccountType.P2wpkh, uint coin = 0)
        : this([.. Enumerable.Repeat(seed, 32)], DerivationPath.Parse($"m/{type.Purpose()}'/{coin}'/0'").Value) { }

    public TestWallet(byte[] seed, DerivationPath path, BitcoinAccountType? type = null)
    {
        using var secret = SecretBytes.Take(seed);
        _master = ExtendedPrivateKey.FromSeed(secret).Value;
        using var account = _master.Derive(path).Value;
        var key = account.ToPublic();
        Account = (
            type is { } given ? BitcoinAccount.Of(path, key, given, BitcoinAccount.NetworkOf(path)) : BitcoinAccount.Of(path, key)
        ).Value;
    }

    public BitcoinAccount Account { get; }

    public uint Fingerprint => _master.ToPublic().Fingerprint;

    public PublicKey Key(uint branch, uint index) => Account.Key.Derive(branch, index).Value.PublicKey;

    public LockingScript Script(uint branch, uint index) => Account.Type.ScriptOf(Key(branch, index));

    public string Address(uint branch, uint index) => Account.Type.AddressOf(Key(branch, index), Account.Network).ToString();

    /// <summary>
    /// Signs as an enclave does: the part's path, digest and tweak, and nothing else. Always the same, so that others' signatures can be
    /// compared.
    /// </summary>
    public KeySignature Sign(SigningPart part)
    {
        using var at = _master.Derive(part.Path).Value;
        if (part.Tweak is null)
            return new KeySignature(
                at.PublicKey.Compressed.ToArray(),
                at.PrivateKey.SignDeterministic(part.Digest.AsSpan()).Compact.ToArray()
            );
        using var pair = SchnorrKeyPair.Tweaked(at.PrivateKey, TaprootOutput.Of(at.PublicKey.ToXOnly()).Tweak.AsSpan()).Value;
        return new KeySignature(pair.PublicKey.Bytes.ToArray(), pair.Sign(part.Digest.AsSpan(), new byte[32]));
    }

    public void Dispose() => _master.Dispose();
}
