using VaultGrid.Model.Wire;

namespace VaultGrid.Dealing;

/// <summary>A file of <c>key backup</c>: one share of a shared key, a cluster key, or one cluster's part of a dealt key.</summary>
/// <remarks>
/// No CA is asked, so the node's signature only tells damage. What counts is that the box opens, and that its content fits the public key.
/// A file that is damaged behind its box is therefore still of use.
/// </remarks>
public sealed class KeptBackup
{
    private KeptBackup(string file, ShareBackup share, KeyEvidence? evidence, bool isIntact)
    {
        (File, Share, Evidence, IsIntact) = (file, share, evidence, isIntact);
        (Key, Hash, Quorum, Pieces) = (share.Certified.Version.Key, share.Hash(), share.Quorum, share.Pieces);
        (Header, BoxHeader, Box) = (share.Header(), share.BoxHeader(), share.SealedShare);
    }

    private KeptBackup(string file, ClusterKeyBackup key, bool isIntact)
    {
        (File, Cluster, Evidence, IsIntact) = (file, key.Node.Cluster, key.Evidence, isIntact);
        (Key, Hash, Quorum, Pieces) = (key.Key, key.Hash(), key.Quorum, key.Pieces);
        (Header, BoxHeader, Box) = (key.Header(), key.Header(), key.Box);
    }

    /// <summary>The file's name, for messages.</summary>
    public string File { get; }

    /// <summary>The key's hash.</summary>
    public Hash256 Key { get; }

    /// <summary>False where the node's signature or the evidence behind it doesn't hold.</summary>
    public bool IsIntact { get; }

    internal Hash256 Hash { get; }

    internal ShareBackup? Share { get; }

    internal ClusterId? Cluster { get; }

    internal KeyEvidence? Evidence { get; }

    internal KeyPolicy? Policy => Evidence is not null && KeyPolicy.Parse(Evidence.Policy.Span).Is(out var policy, out _) ? policy : null;

    internal int Quorum { get; }

    internal IReadOnlyList<BackupPiece> Pieces { get; }

    internal byte[] Header { get; }

    internal byte[] BoxHeader { get; }

    internal ReadOnlyMemory<byte> Box { get; }

    /// <summary>Reads a file of any release; <c>input.malformed</c> where not even its box can be found.</summary>
    public static Outcome<KeptBackup> Of(string file, ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var statement = reader.Bytes(EnclaveLimits.Frame);
        var isSigned = IsSigned(bytes);
        if (ShareBackup.Parse(statement).Is(out var share, out _))
        {
            var isRead = ShareBackupFile.Parse(bytes).Is(out var whole, out _);
            return new KeptBackup(file, share, whole?.Evidence, isSigned && isRead);
        }

        return ClusterKeyBackup.Parse(statement).Is(out var key, out _)
            ? new KeptBackup(file, key, isSigned)
            : new Refusal(RefusalCode.InputMalformed, $"{file} is no backup of a key or a share, or too damaged to be read");
    }

    private static bool IsSigned(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var signed = SignedStatement.Read(ref reader);
        return RoleCertificate.Parse(signed.Certificate.Span).Is(out var node, out _)
            && node.Key.VerifiesStatement(signed.Statement.Span, signed.Signature.Span);
    }
}
