using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// Requests that go round together: the operator writes them, a quorum approves them offline, and the operator executes them.
/// </summary>
/// <param name="turn">The run.</param>
/// <param name="admins">The policy under which they are approved; null until the folder says.</param>
/// <param name="motions">The requests.</param>
internal sealed class Agenda(Turn turn, KeyPolicy? admins, IReadOnlyList<Motion> motions)
{
    // A day less than the limit, since clocks differ.
    private const string Life = "6d";

    /// <summary>False again when one has expired or was changed, so that the operator writes it anew.</summary>
    public bool IsWritten => Open.All(motion => Pending(motion) is not null);

    public bool AreExecuted => !Open.Any();

    private IReadOnlyList<Participant> Approvers => [.. (admins?.Admins ?? []).Select(Participant.Of)];

    private IEnumerable<Motion> Open => motions.Where(motion => !IsExecuted(motion));

    private IEnumerable<RestorePieces> AwaitedPieces =>
        Open.Select(motion => RestorePieces.Of(turn, PathOf(motion), Pending(motion))).OfType<RestorePieces>();

    private string[] Unattended =>
        [
            .. turn.PassphraseFile is { } path ? ["--admin-passphrase-file", path] : Array.Empty<string>(),
            .. turn.Yes ? ["--yes"] : Array.Empty<string>(),
        ];

    public static string PathOf(SharedFolder folder, string name) => folder[$"{name}.request.json"];

    public async Task WriteAsync()
    {
        foreach (var motion in Open.Where(motion => Pending(motion) is null))
        {
            if (File.Exists(PathOf(motion)) && Planned(motion) is null)
                turn.Did($"warning: {PathOf(motion)} asks for something else than is planned: unless the plan was corrected, find out why");
            Discard(motion);
            string[] terms = ["--purpose", motion.Purpose, "--expires", Life, "--out", PathOf(motion)];
            _ = await turn.Run.CallAsync([.. await motion.Command(), .. terms]);
            turn.Did($"wrote the request for {motion.Purpose}");
        }
    }

    /// <param name="what">What the administrators approve.</param>
    /// <param name="verify">An administrator's check of all that the plan takes from the folder.</param>
    public Step Approve(string what, Action verify) =>
        new(what, [.. Approvers.Union(AwaitedPieces.SelectMany(pieces => pieces.Holders))], HasHadTurn, () => TakeTurnAsync(verify))
        {
            IsEnough = () => Open.All(motion => HasQuorum(motion, Pending(motion))) && AwaitedPieces.All(pieces => pieces.AreEnough),
        };

    /// <summary>Has each request carried out and confirmed, and its cluster brought up to date.</summary>
    public async Task ExecuteAsync()
    {
        foreach (var motion in Open.ToList())
        {
            await UseAsync(motion, (request, approved) => turn.PatientlyAsync(() => ExecuteAsync(motion, request.Cluster, approved)));
            turn.Did($"done: {motion.Purpose}");
        }
    }

    /// <summary>Hands the request's file and its approvals to a command, and records its success.</summary>
    public async Task UseAsync(Motion motion, Func<Request, string[], Task> use)
    {
        var file = Planned(motion) ?? throw Changed(motion);
        var approvals = Approvers.Where(who => HasApproved(who, motion, file)).Select(who => ApprovalPath(who, motion));
        var pieces = RestorePieces.Of(turn, PathOf(motion), file);
        try
        {
            // Copies, so that what is used is what was checked.
            var copy = turn.Home.Prepared(Path.GetFileName(PathOf(motion)));
            await WithCopyAsync(file, copy, () =>
                use(file.Request.Request, [copy, .. approvals.SelectMany(path => new[] { "--approval", path }), .. pieces?.Arguments ?? []])
            );
        }
        catch (CommandEndedException refused) when (pieces is not null && refused.Exit == ExitCode.Refused && !Turn.Passes(refused))
        {
            // Pieces don't outlast an enclave's restart, and a later restore replaces whatever came of this one.
            Discard(motion);
            var cause = $"{motion.Purpose}: {refused.Message}";
            throw new CommandEndedException(
                refused.Exit,
                refused.Code,
                cause,
                $"{refused.Hint}; run this again for a new request".TrimStart(';', ' ')
            );
        }
        catch (CommandEndedException refused) when (IsOfTheRequest(refused))
        {
            var wayOut = $"to have it written and approved anew, delete {PathOf(motion)}";
            throw new CommandEndedException(refused.Exit, refused.Code, $"{motion.Purpose}: {refused.Message}", wayOut);
        }

        turn.Home.Note(Participant.Operator, $"executed {motion.Name}", $"{file.Request.Hash}");
        turn.Folder.Mark(motion.Name, $"{file.Request.Hash}");
    }

    /// <summary>Removes a request with its approvals, so that it is asked for anew.</summary>
    public void Discard(Motion motion)
    {
        foreach (var old in turn.Folder.Find($"{motion.Name}.request.*").ToList())
            DurableFile.Delete(old);
    }

    /// <summary>The operator believes only their own note.</summary>
    public bool IsExecuted(Motion motion) =>
        Planned(motion)?.Request.Hash.ToString() is { } hash
        && turn.Folder.IsMarked(motion.Name, hash)
        && (turn.Me != Participant.Operator || turn.Home.Noted(Participant.Operator, $"executed {motion.Name}") == hash);

    // Any other refusal may come after the request has taken effect, and a second one would then be refused for good.
    private static bool IsOfTheRequest(CommandEndedException refused) =>
        RefusalCodes.TryParse(refused.Code, out var code)
        && code
            is RefusalCode.RequestExpired
                or RefusalCode.ApprovalQuorum
                or RefusalCode.ApprovalInvalid
                or RefusalCode.ApprovalStranger
                or RefusalCode.CertificateRevoked;

    private static async Task WithCopyAsync(RequestFile file, string path, Func<Task> use)
    {
        var document = RequestFile.DocumentPath(path, file.Request.Request);
        try
        {
            DurableFile.Write(path, file.Request.Utf8.Span);
            if (file.Document is not null)
                DurableFile.Write(document, file.DocumentFileBytes());
            await use();
        }
        finally
        {
            File.Delete(path);
            File.Delete(document);
        }
    }

    private async Task ExecuteAsync(Motion motion, ClusterId cluster, string[] approved)
    {
        var executed = await turn.Run.CallAsync(["request", "execute", .. approved]);
        _ = await turn.Run.CallAsync("cluster", "sync", $"{cluster}");
        if (executed.Exit != ExitCode.Done)
            throw new CommandEndedException(
                executed.Exit,
                RefusalCode.GridUnverified.Name(),
                $"not every member of cluster {cluster} has confirmed {motion.Purpose}",
                "start the nodes that are down, or replace them too; then run this again"
            );
    }

    private string PathOf(Motion motion) => PathOf(turn.Folder, motion.Name);

    private string ApprovalPath(Participant who, Motion motion) => turn.Folder[$"{motion.Name}.request.{who.Stem}.approval"];

    private RequestFile? Planned(Motion motion) =>
        SharedFolder.Sound(PathOf(motion), path =>
            RequestFile.Read(path) is var file && admins is not null && motion.IsAsPlanned(file) ? file : null
        );

    // One that has expired with its quorum may have been executed by a run that was stopped: only the grid can tell.
    private RequestFile? Pending(Motion motion) =>
        Planned(motion) is { } file && motion.IsUsable(file) && (file.Request.Request.Expires > turn.Run.Now || HasQuorum(motion, file))
            ? file
            : null;

    private bool HasQuorum(Motion motion, RequestFile? file) =>
        admins is not null && Approvers.Count(who => HasApproved(who, motion, file)) >= admins.Quorum;

    private bool HasApproved(Participant who, Motion motion, RequestFile? file) =>
        file is not null
        && SharedFolder.Sound(ApprovalPath(who, motion), path => SignerOf(ApprovalFile.Read(path), file)) is { } signer
        && admins!.Admins.Any(admin => Participant.Of(admin) == who && admin == PolicyAdmin.Of(signer));

    // An enclave refuses the whole request for one approval under a certificate that has ended.
    private RoleCertificate? SignerOf(Approval approval, RequestFile file) =>
        ApprovalFile.CertificateOf(approval) is var certificate
        && (certificate.NotAfter > turn.Run.Now || certificate.NotAfter > file.Request.Request.Expires)
        && certificate.Key.VerifiesStatement(ApprovalStatement.For(file.Request.Hash), approval.Signature.Span)
            ? certificate
            : null;

    private CommandEndedException Changed(Motion motion) =>
        CommandEndedException.Refused(new Refusal(RefusalCode.RequestConflict, $"{PathOf(motion)} was changed while this command ran"));

    private bool HasHadTurn(Participant who) =>
        (!Approvers.Contains(who) || Open.All(motion => HasApproved(who, motion, Pending(motion))))
        && !AwaitedPieces.Any(pieces => pieces.AreAwaitedOf(who));

    private async Task TakeTurnAsync(Action verify)
    {
        var me = turn.Me!;
        verify();
        if (Approvers.Contains(me))
            await ApproveAsync(me);
        foreach (var pieces in AwaitedPieces.Where(pieces => pieces.AreAwaitedOf(me)).ToList())
            await pieces.OpenAsync(Unattended);
    }

    private async Task ApproveAsync(Participant me)
    {
        var certificate = turn.Home[$"{me.Stem}.pem"];
        if (CertificateFile.Read(certificate).NotAfter <= turn.Run.Now)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.CertificateExpired.Name(),
                $"{certificate} has expired",
                "the operator has the renewed one in 'renewed', or fetches it with 'vaultgrid grid certificate FILE'"
            );
        string[] signer = ["--admin-cert", certificate, "--admin-key", OwnKeys.PrivateKey(turn, me.Stem)];
        foreach (var motion in Open.Where(motion => !HasApproved(me, motion, Pending(motion))).ToList())
        {
            // By its hash, so that it is the one that was checked.
            var hash = (Pending(motion) ?? throw Changed(motion)).Request.Hash;
            string[] request = [PathOf(motion), "--hash", $"{hash}", "--out", ApprovalPath(me, motion)];
            DurableFile.Delete(ApprovalPath(me, motion));
            _ = await turn.Run.CallAsync(["approve", .. request, .. signer, .. Unattended]);
            turn.Did($"{me} approved {motion.Purpose}");
        }
    }
}
