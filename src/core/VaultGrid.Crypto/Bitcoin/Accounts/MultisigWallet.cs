using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>One of the keys of a wallet that takes several.</summary>
/// <param name="Origin">The master key's fingerprint and the path from there, as descriptors have it: <c>d34db33f/48h/0h/0h/2h</c>.</param>
/// <param name="Key">The extended public key: addresses are at <c>0/*</c> and <c>1/*</c> below it.</param>
public sealed record Cosigner(string Origin, ExtendedPublicKey Key);

/// <summary>
/// A wallet whose coins some of several keys spend together: <c>wsh(sortedmulti(2,[d34db33f/48h/0h/0h/2h]xpub…/&lt;0;1&gt;/*,…))#…</c>, a
/// descriptor of BIP-380, 383 and 389 as wallets export it.
/// Whoever signs for it has to know all of it: else somebody could pass off a wallet of his own as the place where change goes.
/// </summary>
public sealed class MultisigWallet
{
    /// <summary>The most keys: scripts write greater numbers otherwise.</summary>
    public const int MostKeys = 16;

    private const string Start = "wsh(sortedmulti(",
        End = "))",
        Branches = "/<0;1>/*";
    private const byte OpZero = 0x50,
        OpCheckMultisig = 0xAE;

    private MultisigWallet(int needed, ImmutableArray<Cosigner> keys, bool isTest) => (Needed, Keys, IsTest) = (needed, keys, isTest);

    /// <summary>How many keys sign.</summary>
    public int Needed { get; }

    /// <summary>All of them, in the descriptor's order.</summary>
    public ImmutableArray<Cosigner> Keys { get; }

    /// <summary>True on test networks.</summary>
    public bool IsTest { get; }

    /// <summary>Reads a descriptor with its checksum, and nothing that it doesn't write.</summary>
    /// <returns>The wallet, or <see cref="RefusalCode.InputMalformed"/>.</returns>
    public static Outcome<MultisigWallet> Parse(string? text)
    {
        const int Checksum = 9,
            Longest = 256 * MostKeys;
        if (
            text is null
            || text.Length is < Checksum or > Longest
            || !text.StartsWith(Start, StringComparison.Ordinal)
            || !text[..^Checksum].EndsWith(End, StringComparison.Ordinal)
        )
            return Malformed($"it is {Start}M,KEY,KEY…{End}#CHECKSUM, with {Branches} behind each key");

        var parts = text[Start.Length..^(Checksum + End.Length)].Split(',');
        var keys = ImmutableArray.CreateBuilder<Cosigner>(parts.Length - 1);
        var prefixes = new HashSet<ExtendedKeyPrefix>();
        foreach (var part in parts.Skip(1))
        {
            var close = part.IndexOf(']', StringComparison.Ordinal);
            if (
                close < 0
                || part[0] != '['
                || !part.EndsWith(Branches, StringComparison.Ordinal)
                || part.Length < close + 1 + Branches.Length
            )
                return Malformed("a key has no origin, or not both of its branches");
            if (!ExtendedPublicKey.FromWallet(part[(close + 1)..^Branches.Length]).Is(out var key, out var refusal))
                return refusal;
            prefixes.Add(key.Prefix);
            keys.Add(new Cosigner(part[1..close], key.Key));
        }

        if (prefixes.Count != 1 || prefixes.Single() is not (ExtendedKeyPrefix.Xpub or ExtendedKeyPrefix.Tpub))
            return Malformed("its keys start with xpub, or all with tpub");
        if (parts[0].Length > 2 || !int.TryParse(parts[0], out var needed))
            return Malformed("it doesn't say how many keys sign");

        // Written again it shows whatever else was different: spaces, zeros, the checksum.
        return Create(needed, keys, prefixes.Single() == ExtendedKeyPrefix.Tpub)
            .Then<MultisigWallet>(wallet => wallet.ToString() == text ? wallet : Malformed("its checksum is wrong; check every character"));
    }

    /// <summary>A wallet of given keys.</summary>
    /// <returns>The wallet, or <see cref="RefusalCode.InputMalformed"/>.</returns>
    public static Outcome<MultisigWallet> Create(int needed, IEnumerable<Cosigner> keys, bool isTest)
    {
        ImmutableArray<Cosigner> all = [.. keys];
        if (all.Length is 0 or > MostKeys || needed < 1 || needed > all.Length)
            return Malformed($"it takes 1 to {MostKeys} keys, and some of them to sign");
        if (all.DistinctBy(cosigner => cosigner.Key.PublicKey).Count() != all.Length)
            return Malformed("a key stands in it twice");
        return all.All(cosigner => IsOrigin(cosigner.Origin))
            ? new MultisigWallet(needed, all, isTest)
            : Malformed("the origin of a key is a fingerprint and a path, such as d34db33f/48h/0h/0h/2h");
    }

    /// <summary>The script that the keys of a place satisfy, with the keys in order of their bytes (BIP-67).</summary>
    /// <param name="branch">0 for receiving, 1 for change.</param>
    /// <param name="index">Which address.</param>
    public Outcome<ReadOnlyMemory<byte>> ScriptAt(uint branch, uint index)
    {
        var keys = new List<byte[]>();
        foreach (var cosigner in Keys)
        {
            if (!cosigner.Key.Derive(branch, index).Is(out var key, out var refusal))
                return refusal;
            keys.Add(key.PublicKey.Compressed.ToArray());
        }

        keys.Sort((one, other) => one.AsSpan().SequenceCompareTo(other));
        return (ReadOnlyMemory<byte>)
            (byte[])
                [
                    (byte)(OpZero + Needed),
                    .. keys.SelectMany(key => (byte[])[PublicKey.CompressedLength, .. key]),
                    (byte)(OpZero + keys.Count),
                    OpCheckMultisig,
                ];
    }

    /// <summary>The descriptor of one branch, for wallets that don't know <c>&lt;0;1&gt;</c>.</summary>
    public string Of(uint branch) => Write($"/{branch}/*");

    /// <summary>The descriptor of both branches, with its checksum.</summary>
    public override string ToString() => Write(Branches);

    private string Write(string branches)
    {
        var prefix = IsTest ? ExtendedKeyPrefix.Tpub : ExtendedKeyPrefix.Xpub;
        return OutputDescriptor.WithChecksum(
            $"{Start}{Needed},{string.Join(',', Keys.Select(cosigner => $"[{cosigner.Origin}]{cosigner.Key.ToString(prefix)}{branches}"))}{End}"
        );
    }

    private static bool IsOrigin(string origin) =>
        origin.Length >= 8
        && Hex.TryDecode($"0x{origin[..8]}", out _)
        && !origin.Contains('\'', StringComparison.Ordinal)
        && DerivationPath.Parse($"m{origin[8..].Replace('h', '\'')}").Refusal is null;

    private static Refusal Malformed(string what) => new(RefusalCode.InputMalformed, $"not a wallet of several keys: {what}");
}
