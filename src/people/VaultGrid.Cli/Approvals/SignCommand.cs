using System.CommandLine;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Approvals;

internal sealed class SignCommand : LeafCommand
{
    private readonly RequestFileInput _input = new();
    private readonly Option<bool> _own = new("--own-call")
    {
        Description =
            "Sign by a call of your own instead of approvals, where the rules of the key's policy have a permit for your certificate",
    };
    private readonly Option<string?> _replace = new("--replace")
    {
        Description =
            "Sign this transaction or PSBT in place of the approved one: the same payment for a higher fee, or a cancellation, up to the request's fee ceiling",
        HelpName = "FILE",
    };

    private readonly Option<string?> _out = new("--out") { Description = "Where a signed PSBT goes", HelpName = "FILE" };

    public SignCommand()
        : base(
            "sign",
            "Have an approved signing request carried out; prints the signature and, for a transaction, the signed bytes",
            "vaultgrid sign request.json --approval admin-1.approval --approval admin-2.approval"
        )
    {
        Arguments.Add(_input.File);
        foreach (var option in new Option[] { _input.Document, _input.Approvals, _own, _replace, _out })
            Options.Add(option);
    }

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
        var sign = order.Request;
        var (status, isVerified) = await RequestSites.ExecuteAsync(run, sign, order.Document, ExecuteAsync);
        if (sign.Subject is SigningSubject.Message)
        {
            var message = status.Message ?? throw Unsigned();

            // Hardened accounts are a cluster's own: nobody can derive those of a key that several nodes share.
            return HsmText.Signature(
                isVerified || sign.Path.HasHardenedSteps
                    ? MessageMatches.CheckAlone(sign, message)
                    : await MessageMatches.CheckAsync(run, sign, message)
            );
        }

        if (sign.Subject is SigningSubject.Document { Account: not null })
            return WithBlame(SignedBitcoinText.Report(sign, order.Document!, status.Signatures ?? throw Unsigned(), run.Get(_out)));
        var answer = status.Signature ?? throw Unsigned();
        SignatureMatches.Check(sign, order.Document, answer);
        return WithBlame(SignatureText.Report(answer, sign.Algorithm));

        Report WithBlame(Report report) => HsmText.Blamed(report, status.Blamed ?? []);

        async Task<Client.RequestStatus> ExecuteAsync()
        {
            var executed = await Client.PsbtSigning.FinishAsync(
                run.Grid,
                sign,
                () => run.Grid.ExecuteApprovedAsync(order.Submission, approvals, run.Cancellation),
                signed => run.Screen.Progress($"{signed} inputs are signed"),
                run.Cancellation
            );
            return RequestExecuteCommand.Done(executed.OrEnd());
        }
    }

    private static CommandEndedException Unsigned() =>
        CommandEndedException.Refused(new Refusal(RefusalCode.EnclaveFault, "the grid says 'done' without a signature"));
}
