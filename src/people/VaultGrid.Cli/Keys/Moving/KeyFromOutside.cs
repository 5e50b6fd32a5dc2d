using System.Security.Cryptography;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Nodes;
using VaultGrid.Cli.Threshold;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Keys;

/// <summary>The options that name a key in a file, or an account of a mnemonic, as the source of a move.</summary>
internal sealed class KeyFromOutside : OptionGroup
{
    private readonly KeyToImport _key = new();
    private readonly WrapKeyInputs _wrapKeys = new();

    public KeyFromOutside() =>
        _wrapKeys.Files.Description = "Wrap key of the holder that deals a key from outside, from 'threshold wrap-key'";

    public OldKey Read(Invocation run, KeyId name, HolderSet holders, Option<string?> authorities)
    {
        // Never the grid's bundle: whoever owns the wrap key gets the key, without any approval.
        var trusted = CertificateFile.ReadTrusted(run.Need(authorities, "the wrap key is verified under it"), run.Now);
        if (_wrapKeys.Read(run, name, trusted) is not [var wrapKey] || !holders.Contains(wrapKey.Statement.Node))
            throw CommandEndedException.Usage(
                "give --wrap-key once, for one of the holders",
                $"'vaultgrid threshold wrap-key {holders.Nodes[0]} --key {name} --out wrap.json' fetches it"
            );
        var path = _key.PathInWallet(run);

        // The private key of a child that isn't hardened and its parent's xpub give the parent's private key.
        if (_key.IsWallet(run) && path.Steps is not [.., >= DerivationPath.Hardened])
            throw CommandEndedException.Usage(
                $"--import-path must end in a hardened step, such as m/44'/60'/0': {path} would give the dealer more than one account"
            );
        _ = MovableAccounts.CheckSpendable(path).OrEnd();
        var key = _key.Read(run, out var chainCode) ?? throw CommandEndedException.Usage("give --import-key or --import-mnemonic");
        return new Found(key, wrapKey)
        {
            Account = ExtendedPublicKey.Root(
                key.PublicKey,
                chainCode.Length > 0 ? chainCode : RandomNumberGenerator.GetBytes(Hash256.Length)
            ),
            Path = path,
            Exporters = [wrapKey.Statement.Node],
            DefaultPaths = _key.DefaultPaths(run),
            Advice = _key.Warning(run, "the new key is backed up and has signed")!,
        };
    }

    private sealed class Found(PrivateKey key, VerifiedWrapKey wrapKey) : OldKey
    {
        public override ImportSource Source(IReadOnlyDictionary<NodeId, Hash256> devices)
        {
            var dealer = wrapKey.Statement.Node;
            return devices[dealer] == wrapKey.Device.Key.Hash
                ? new ImportSource.Outside(dealer)
                : throw DeviceOption.Differs($"the wrap key of node {dealer} is signed by another device key", devices[dealer]);
        }

        public override ImportKeyRequest Complete(ImportKeyRequest request) =>
            request.WithSealedKey(key, P256PublicKey.Parse(wrapKey.Statement.PublicKey.Span).Value);

        public override void Dispose()
        {
            key.Dispose();
            base.Dispose();
        }
    }
}
