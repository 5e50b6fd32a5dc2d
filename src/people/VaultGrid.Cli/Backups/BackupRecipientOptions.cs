using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;

namespace VaultGrid.Cli.Backups;

/// <summary>The options of <c>key backup</c> that say whom it is for, and who approved that.</summary>
internal sealed class BackupRecipientOptions : OptionGroup
{
    private readonly RecoveryKeyOption _recovery = new();

    public Option<string> Request { get; } = Inputs.Required("--request FILE", "The request of 'vaultgrid request new backup-key'");

    public Option<string[]> Approvals { get; } =
        Inputs.Required<string[]>("--approval FILE", "An approval of the request; given once for each");

    public Option<string[]> Admins { get; } = PolicyAdministrators.Option();

    public Option Recovery => _recovery.Option;

    /// <summary>Reads them, and says before anything is fetched who is known to be unable to open a piece.</summary>
    public BackupRecipients Read(Invocation run, KeyPolicy policy)
    {
        var certificates = PolicyAdministrators.Order(run.Get(Admins), policy).Administrators;
        var recovery = _recovery.Read(run, policy);
        if (!run.IsGiven(Request))
        {
            if (recovery.Count > 0 || run.IsGiven(Approvals))
                throw CommandEndedException.Usage(
                    "option '--request' is required with recovery keys or approvals",
                    $"write it with 'vaultgrid request new backup-key {policy.KeyId} --recovery-key ADMIN=KEY'"
                );
            run.Screen.Progress(
                "note: test the backup: nothing shows yet that the administrators' keys can open it, and a key that only signs can't"
            );
            return new BackupRecipients(new BackupOrder(certificates), [.. policy.Admins.Select(admin => admin.Key)]);
        }

        var document = RequestFile.Read(run.Get(Request)).Request;
        var request =
            document.Request as BackupKeyRequest
            ?? throw CommandEndedException.Refused(
                new Refusal(RefusalCode.RequestAction, $"a backup is made for a 'backup-key' request, not for '{document.Request.Action}'")
            );
        if (!request.Recovery.SequenceEqual(recovery.Select(key => key.Named)))
            throw CommandEndedException.Usage(
                "the recovery keys are not those that the approved request names",
                "give the same --recovery-key options to 'vaultgrid request new backup-key' and to this command"
            );
        var approvals = run.Get(Approvals).Select(ApprovalFile.ReadMarked).ToList();
        CheckOpeners(
            run,
            policy,
            request,
            [.. approvals.Where(read => read.IsSignOnly).Select(read => ApprovalFile.CertificateOf(read.Approval).Key.Hash)]
        );
        var order = new BackupOrder([.. certificates, .. recovery.Select(key => key.Key.Spki)])
        {
            Approved = new ApprovedSubmission(document.Utf8, [.. approvals.Select(read => ApprovalFile.ForGrid(read.Approval))]),
        };
        return new BackupRecipients(order, [.. policy.Admins.Select(request.RecipientFor)]) { Request = request };
    }

    private static void CheckOpeners(Invocation run, KeyPolicy policy, BackupKeyRequest request, HashSet<Hash256> signOnly)
    {
        var unable = policy.Admins.Where(admin => signOnly.Contains(request.RecipientFor(admin))).Select(admin => admin.Identity).ToList();
        if (unable.Count == 0)
            return;
        var left = policy.Admins.Length - unable.Count;
        var fault =
            $"a key that can only sign can't open a backup ({string.Join(", ", unable)}): at most {left} of the pieces would open, and {policy.Quorum} are needed";
        if (left < policy.Quorum)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.ApprovalQuorum.Name(),
                fault,
                "write a new request with --recovery-key ADMIN=KEY for each of them, and have it approved"
            );
        run.Screen.Progress($"warning: {fault}");
    }
}
