using VaultGrid.Model.Wire;

namespace VaultGrid.Model.Tee;

/// <summary>The part of an <see cref="Attestation"/> that a processor vouches for, and what it takes to verify that.</summary>
/// <param name="Evidence">What <see cref="TeeEvidence.Parse"/> reads. Its data is <see cref="Attestation.Evidenced"/> and 32 zeros.</param>
/// <param name="Keys">The hashes of the session keys and wrap keys whose private halves the enclave holds.</param>
/// <param name="SealedTcb">With SNP, the firmware level for which the store's key was derived; null if it has no such key.</param>
/// <param name="Collateral">
/// Files for <see cref="TeeCollateral.Parse"/>, from the host and the silo. The evidence doesn't cover them.
/// </param>
public sealed record TeeProof(
    ReadOnlyMemory<byte> Evidence,
    IReadOnlyList<Hash256> Keys,
    ulong? SealedTcb,
    IReadOnlyList<ReadOnlyMemory<byte>> Collateral
)
{
    /// <summary>The most files of collateral.</summary>
    public const int MostFiles = 64;

    /// <summary>The most bytes of all of them together.</summary>
    public const int CollateralLimit = 512 * 1024;

    private const int MostKeys = 512;

    /// <summary>The hash of the newest Root that the enclave has pinned. Whoever provisioned it chose that, and so whom it obeys.</summary>
    public Hash256 Root { get; init; }

    /// <summary>
    /// The number of the membership record whose demand the enclave applies when it passes secrets on; 0 before the first.
    /// </summary>
    public ulong Membership { get; init; }

    /// <summary>The files that fit within the limits, in their order.</summary>
    public static IReadOnlyList<ReadOnlyMemory<byte>> Fitting(IEnumerable<ReadOnlyMemory<byte>> files)
    {
        ArgumentNullException.ThrowIfNull(files);
        var (fitting, room) = (new List<ReadOnlyMemory<byte>>(), CollateralLimit);
        foreach (var file in files)
        {
            if (fitting.Count == MostFiles || file.Length > Math.Min(room, TeeCollateral.Limit))
                continue;
            fitting.Add(file);
            room -= file.Length;
        }

        return fitting;
    }

    /// <summary>Writes files of collateral.</summary>
    public static void WriteFiles(WireWriter writer, IReadOnlyList<ReadOnlyMemory<byte>> files)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.List(files, (to, file) => to.Bytes(file.Span));
    }

    /// <summary>Reads what <see cref="WriteFiles"/> wrote.</summary>
    public static IReadOnlyList<ReadOnlyMemory<byte>> ReadFiles(ref WireReader reader)
    {
        var files = reader.List<ReadOnlyMemory<byte>>(MostFiles, (ref from) => from.Bytes(TeeCollateral.Limit).ToArray());
        if (files.Sum(file => file.Length) > CollateralLimit)
            reader.Fail($"its collateral has more than {CollateralLimit} bytes");
        return files;
    }

    internal static TeeProof ReadFrom(ref WireReader reader)
    {
        var (root, membership) = (reader.Hash(), reader.U64());
        var keys = reader.List(MostKeys, (ref from) => from.Hash());
        ulong? sealedTcb = reader.Flag() ? reader.U64() : null;
        return new(reader.Bytes(TeeEvidence.Limit).ToArray(), keys, sealedTcb, ReadFiles(ref reader))
        {
            Root = root,
            Membership = membership,
        };
    }

    internal void WriteClaims(WireWriter writer)
    {
        writer.Hash(Root).U64(Membership).List(Keys, (to, key) => to.Hash(key)).Flag(SealedTcb is not null);
        if (SealedTcb is { } tcb)
            writer.U64(tcb);
    }

    internal void Write(WireWriter writer)
    {
        WriteClaims(writer);
        WriteFiles(writer.Bytes(Evidence.Span), Collateral);
    }

    /// <summary>All of the collateral that can be read. A damaged file is as good as a missing one.</summary>
    internal TeeCollateral Readable() =>
        TeeCollateral.Join(
            Collateral.Select(file => TeeCollateral.Parse(file.Span)).Where(file => file.Refusal is null).Select(file => file.Value)
        );
}
