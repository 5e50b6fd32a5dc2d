using VaultGrid.Client;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Keys;

/// <summary>A key whose accounts are shown: what it is, and what its policy lets it spend.</summary>
internal sealed class AccountKey
{
    private readonly Invocation _run;
    private readonly ClusterId _cluster;
    private readonly NamedKey _key;
    private readonly KeyKind _kind;
    private uint? _fingerprint;

    private AccountKey(Invocation run, ClusterId cluster, NamedKey key, KeyKind kind) =>
        (_run, _cluster, _key, _kind) = (run, cluster, key, kind);

    /// <summary>Only a key of one cluster has hardened children; others have accounts at the same numbers without the mark.</summary>
    public bool HasHardened => _kind.Custody() == KeyCustody.Copied;

    public KeyKind Kind => _kind;

    public KeyPolicy Policy => _key.Policy;

    public static async Task<AccountKey> FetchAsync(Invocation run, KeyInput input)
    {
        var key = await input.LocateWithPolicyAsync(run, "accounts");
        return await FetchAsync(run, key.Cluster, key.Name, key.Shared);
    }

    public static async Task<AccountKey> FetchAsync(Invocation run, ClusterId cluster, KeyId name, SharedKeyStatus? found = null)
    {
        var key = found is null ? await NamedKey.FindAsync(run, cluster, name) : await NamedKey.VerifyAsync(run, found);
        return KeyKinds.TryParse(key.Kind, out var kind)
            ? new AccountKey(run, cluster, key, kind)
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.InputUnsupported, $"'{name}' is of a kind that this program doesn't know")
            );
    }

    /// <summary>
    /// The extended public key at a path: of a shared key as its holders have it, else as a member signs it. Without pins it is the grid's
    /// answer, checked to belong to the path and to the address beside it.
    /// </summary>
    public async Task<Outcome<ExtendedPublicKey>> ExtendedAsync(DerivationPath path)
    {
        if (_key.Shared is { } shared)
        {
            return Policy.Paths.Any(pattern => pattern.AllowsAbove(path))
                ? shared.ExtendedKeyOf(path)
                : new Refusal(RefusalCode.PolicyPath, $"the policy of '{Policy.KeyId}' does not lead to the path {path}");
        }

        if (_run.Verifier is { } verifier)
            return await verifier.GetExtendedKeyAsync(_key.Key, [_cluster, .. _key.Clusters?.All ?? []], path, _run.Cancellation);
        if (!(await _run.Grid.GetAccountAsync(_cluster, Policy.KeyId, path, _run.Cancellation)).Is(out var status, out var refusal))
            return refusal;
        var extended = ExtendedPublicKey.Parse(status.ExtendedPublicKey).OrEnd("the grid's extended public key");
        return
            extended.Depth == path.Depth
            && PublicBytes.Equal(status.PublicKey.Span, extended.PublicKey.Compressed)
            && status.Ethereum == Account.EthereumOf(extended.PublicKey)
            ? extended
            : new Refusal(RefusalCode.JoinMismatch, $"the grid's answer for {path} contradicts itself: don't use its addresses");
    }

    /// <summary>The public key at a path, also of a key without extended ones.</summary>
    public async Task<Outcome<byte[]>> PublicKeyAsync(DerivationPath path) =>
        _key.Shared?.PublicKeyOf(path, null) ?? (await ExtendedAsync(path)).Then<byte[]>(key => key.PublicKey.Compressed.ToArray());

    public Account At(DerivationPath path, PublicKey key, BitcoinNetwork? network = null)
    {
        string? Bitcoin(BitcoinAccountType type) =>
            AddressAt(path, key, type, network ?? BitcoinAccount.NetworkOf(path)).Is(out var address, out _) ? address : null;
        return new Account(
            path,
            key,
            AddressUse.CheckEthereum(_kind, Policy, path).Refusal is null ? Account.EthereumOf(key) : null,
            Bitcoin(BitcoinAccountType.P2wpkh),
            Bitcoin(BitcoinAccountType.P2tr)
        );
    }

    /// <summary>
    /// An address; or why the key can't spend what is paid there, and how to allow it where that is all that is missing. Without a type it
    /// is Ethereum's.
    /// </summary>
    public Outcome<string> AddressAt(DerivationPath path, PublicKey key, BitcoinAccountType? type, BitcoinNetwork network) =>
        SpendsAt(path, type).Then<string>(_ => type is { } bitcoin ? bitcoin.AddressOf(key, network).ToString() : Account.EthereumOf(key));

    /// <summary>Whether the key can spend what is paid to an address.</summary>
    public Outcome<Done> SpendsAt(DerivationPath path, BitcoinAccountType? type)
    {
        if (
            (type is { } bitcoin ? AddressUse.Check(_kind, Policy, path, bitcoin) : AddressUse.CheckEthereum(_kind, Policy, path)).Is(
                out var done,
                out var refusal
            )
        )
            return done;
        if (refusal.Code == RefusalCode.InputUnsupported)
            return refusal;
        var algorithm = (type is null ? SigningAlgorithm.EthereumTransaction : SigningAlgorithm.BitcoinTransaction).Name();
        return refusal with
        {
            Detail =
                $"{refusal.Detail}: what is paid there could not be spent. A new policy can allow it, if it lists beside the present algorithms and paths: vaultgrid key policy {Policy.KeyId} … --algorithm {algorithm} --allow-path \"{Pattern(path)}\"",
        };
    }

    /// <summary>What wallets import to watch an account; null where it is none of Bitcoin, or nothing could be spent from it.</summary>
    public async Task<WalletAccount?> WalletAsync(DerivationPath path, ExtendedPublicKey extended, BitcoinNetwork? network = null)
    {
        if (path.Depth != 3 || BitcoinAccount.TypeOf(path) is not { } type || SpendsAt(path.Child(0).Child(0), type).Refusal is not null)
            return null;
        _fingerprint ??= (await ExtendedAsync(DerivationPath.Master).OrEnd()).Fingerprint;
        return new WalletAccount(
            path,
            type,
            network ?? BitcoinAccount.NetworkOf(path),
            extended,
            _fingerprint.Value,
            HasChange: SpendsAt(path.Child(1).Child(0), type).Refusal is null
        );
    }

    // All accounts of the address's kind.
    private static string Pattern(DerivationPath path)
    {
        var mark = path.Depth > 2 && DerivationPath.IsHardened(path.Steps[2]) ? "'" : "";
        return path.Depth > 2 ? $"{new DerivationPath(path.Steps[..2])}/*{mark}/*/*" : path.ToString();
    }
}
