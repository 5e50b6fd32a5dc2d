using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Who has opened which shares of backups: an enclave's answer to an <see cref="OpeningsQuestion"/>, D-signed.</summary>
/// <param name="All">The oldest first.</param>
public sealed record ShareOpenings(IReadOnlyList<ShareOpening> All)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/share-openings\0"u8;

    /// <summary>The bytes that the D key signs.</summary>
    public byte[] ToBytes() => new WireWriter().Fixed(Tag).List(All, ShareOpening.Write).ToArray();

    /// <summary>Reads them. Nothing is verified.</summary>
    public static Outcome<ShareOpenings> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var openings = new ShareOpenings(reader.List(bytes.Length, ShareOpening.Read));
        return reader.End("the openings of shares", out var refusal) ? openings : refusal;
    }
}

/// <summary>The document of a <see cref="VerifyBackupCall"/> that opens nothing, and asks for <see cref="ShareOpenings"/>.</summary>
/// <param name="Version">The hash of the version that was backed up.</param>
public sealed record OpeningsQuestion(Hash256 Version)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/who-opened\0"u8;

    /// <summary>The bytes for <see cref="VerifyBackupCall.Document"/>.</summary>
    public byte[] ToBytes() => new WireWriter().Fixed(Tag).Hash(Version).ToArray();

    /// <summary>Reads the question.</summary>
    public static Outcome<OpeningsQuestion> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var question = new OpeningsQuestion(reader.Hash());
        return reader.End("a question about a backup", out var refusal) ? question : refusal;
    }
}
