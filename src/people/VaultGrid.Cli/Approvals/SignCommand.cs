using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Approvals;

internal sealed class SignCommand()
    : LeafCommand(
        "sign",
        "Have an approved signing request carried out; prints the signature and, for a transaction, the signed bytes",
        "vaultgrid sign request.json --approval admin-1.approval --approval admin-2.approval"
    )
{
    private readonly RequestFileInput _input = new();
    private readonly Option<bool> _own = Inputs.Flag(
        "--own-call",
        "Sign by a call of your own instead of approvals, where the rules of the key's policy have a permit for your certificate"
    );
    private readonly Option<string?> _replace = Inputs.Optional(
        "--replace FILE",
        "Sign this transaction or PSBT in place of the approved original: the same payment for a higher fee, or a cancellation, up to the request's fee ceiling"
    );

    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where a signed PSBT goes");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var file = _input.Read(run);
        if (file.Request.Request is not SignRequest)
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.RequestAction,
                    $"the request asks for {file.Request.Request.Action}; 'vaultgrid request execute' carries that out"
                )
            );

        if (file.Request.Request is SignRequest { Subject: SigningSubject.Batch })
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.RequestAction, "the request is for a batch; 'vaultgrid request execute' carries that out")
            );

        var approvals = _input.ReadApprovals(run).Select(ApprovalFile.ForGrid).ToList();
        if (run.Get(_own) && (approvals.Count > 0 || run.Get(_replace) is not null))
            throw CommandEndedException.Usage(
                "a call of your own takes no approvals: leave out either --own-call or --approval and --replace"
            );
        var order =
            run.Get(_own) ? SigningOrder.OwnCall(run, file)
            : run.Get(_replace) is { } replacement ? SigningOrder.Replacing(run, file, replacement)
            : SigningOrder.Of(file);
        var executed = await RequestSites.ExecuteAsync(run, order.Asked, order.Document, ExecuteAsync);
        var report = HsmText.Blamed(SignatureText.Report(run, executed.Signed!, run.Get(_out)), executed.Status.Blamed ?? []);
        return run.Get(_own) ? report.WithWarnings([.. executed.Signed!.Signed.Warnings.Union(executed.Status.Warnings ?? [])]) : report;

        async Task<Client.RequestStatus> ExecuteAsync()
        {
            var finished = await Client.PsbtSigning.FinishAsync(
                run.Grid,
                (SignRequest)order.Asked.Request,
                () => run.Grid.ExecuteApprovedAsync(order.Submission, approvals, run.Cancellation),
                signed => run.Screen.Progress($"{signed} inputs are signed"),
                run.Cancellation
            );
            return RequestExecuteCommand.Done(finished.OrEnd());
        }
    }
}
