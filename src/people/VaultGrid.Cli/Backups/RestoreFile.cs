using VaultGrid.Cli.Files;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Backups;

/// <summary>A request to restore a shared key, as it goes round to those who open its backup.</summary>
internal sealed class RestoreFile
{
    private readonly RequestFile _file;
    private readonly SharedRestore _restore;

    private RestoreFile(RequestFile file, SharedRestore restore, string path)
    {
        (_file, _restore) = (file, restore);
        Boxes =
        [
            .. restore.Backups.Select(
                (backup, dealer) =>
                    BackupBox.Of(path, restore.Document.Shares[dealer].Backup, backup) with
                    {
                        Node = restore.Request.Dealers[dealer],
                        Restore = file.Request.Hash,
                    }
            ),
        ];
    }

    public SharedRestore Restore => _restore;

    public RestoreSharedKeyRequest Request => _restore.Request;

    /// <summary>The shares, each with its dealer.</summary>
    public IReadOnlyList<BackupBox> Boxes { get; }

    /// <summary>The policy whose administrators open the backup. Shares of release 0.3 don't say, so there it is the newest.</summary>
    public KeyPolicy OpenedUnder =>
        _restore
            .Document.Evidence.Changes.Select(change => change.Document)
            .Prepend(_restore.Document.Evidence.FirstPolicy)
            .Select(document => KeyPolicy.Parse(document.Span).OrEnd())
            .FirstOrDefault(policy => policy.Hash() == _restore.Backups[0].Policy, _restore.Policy);

    private IEnumerable<OfferedSession> Sessions => _restore.Document.Shares.Select(share => OfferedSession.Of(share.SessionKey));

    /// <summary>Null for any other request.</summary>
    public static RestoreFile? Of(RequestFile file, string path) =>
        file.Request.Request is RestoreSharedKeyRequest request
            ? new RestoreFile(file, SharedRestore.Of(request, file.Document).OrEnd(path), path)
            : null;

    /// <summary>False once a dealer has dropped the session key that came with the request.</summary>
    public bool IsCurrent(DateTimeOffset now) => Sessions.All(session => session.IsCurrent(now));

    /// <summary>The dealers' session keys, each signed by the device key that the request names.</summary>
    public List<(BackupBox Box, SessionKeyStatement Session)> VerifiedSessions(DateTimeOffset now)
    {
        var offered = Boxes.Zip(Sessions).ToList();
        foreach (var (box, _) in offered.Where(each => !each.Second.IsOf(each.First.Node, Request.DeviceOf(each.First.Node))))
            throw NodeSignature.NotOf(box.Node, "the session key beside the request");
        return IsCurrent(now)
            ? offered.ConvertAll(each => (each.First, each.Second.Statement))
            : throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.RequestExpired.Name(),
                "the enclaves no longer have the session keys that came with the request",
                "have it written anew with 'vaultgrid key restore': it is good for at least an hour"
            );
    }

    /// <summary>The request with a quorum's pieces in its document.</summary>
    public RequestFile With(IReadOnlyList<string> pieces)
    {
        var shares = _restore.Document.Shares.Zip(Boxes, (share, box) => share with { Pieces = PieceFile.Quorum(pieces, box) });
        return _file with { Document = (_restore.Document with { Shares = [.. shares] }).ToBytes() };
    }
}
