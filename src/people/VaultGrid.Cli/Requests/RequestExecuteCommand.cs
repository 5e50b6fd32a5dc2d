using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;

namespace VaultGrid.Cli.Requests;

/// <summary>Has a request carried out: a file with its approvals, or a filed one by its id.</summary>
internal sealed class RequestExecuteCommand : LeafCommand
{
    private readonly RequestFileInput _input = new();
    private readonly Option<string[]> _pieces = Inputs.Repeated(
        "--piece FILE",
        "For the restore of a shared key, an administrator's opened piece; as many as the quorum"
    );
    private readonly Option<Hash256?> _hash = Inputs.Hash(
        "--hash",
        "The hash that was approved; an id alone lets the grid choose the request"
    );

    public RequestExecuteCommand()
        : base(
            "execute",
            "Have an approved request carried out: a file with approvals, or a filed request by id",
            "vaultgrid request execute create.json --approval admin-1.approval --approval admin-2.approval"
        ) => _input.File.Description = "The request, or the id of a filed request";

    protected override async Task<Report> RunAsync(Invocation run)
    {
        // A pins file that can't be read ends the command before anything is executed.
        _ = run.Pins;
        if (RequestId.TryParse(run.Get(_input.File), out var id) && !File.Exists(run.Get(_input.File)))
        {
            if (run.Get(_input.Approvals).Length > 0)
                throw CommandEndedException.Usage("approvals are added to a filed request by 'vaultgrid approve --submit'");
            var filed = await run.Grid.GetRequestAsync(id, run.Cancellation).OrEnd();
            var hash = run.Get(_hash);
            _ = Client.SignatureVerifier.ReadFiled(id, hash, filed).OrEnd();
            var executed = await CeremonyPatience
                .WaitAsync(run, filed.Hash, filed.Action, () => run.Grid.ExecuteAsync(id, run.Cancellation))
                .OrEnd();
            return await RequestResult.ExecutedAsync(run, id, hash, Done(executed));
        }

        var (file, approvals) = (WithPieces(run, _input.Read(run)), _input.ReadApprovals(run));
        if (run.Get(_hash) is { } approved && approved != file.Request.Hash)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.RequestConflict, $"the request has the hash {file.Request.Hash}, which is not that of --hash")
            );
        RestorePins.Check(run, file);
        var given = approvals.Select(ApprovalFile.ForGrid).ToList();
        var request = file.Request.Request;
        var answer = await RequestSites.ExecuteAsync(run, file.Request, file.Document, ExecuteAsync);
        return await RequestResult.ExecutedAsync(run, file, answer);

        async Task<Client.RequestStatus> ExecuteAsync() =>
            Done(
                await CeremonyPatience
                    .WaitAsync(run, file.Request.Hash, request.Action, () =>
                        run.Grid.ExecuteApprovedAsync(file.ForGrid, given, run.Cancellation)
                    )
                    .OrEnd()
            );
    }

    /// <summary>A status whose request was refused ends the command as a refusal does.</summary>
    public static Client.RequestStatus Done(Client.RequestStatus status) =>
        status is { State: not "done", Refusal: { } refusal }
            ? throw CommandEndedException.Refused(refusal.Code, refusal.Detail, refusal.Reason)
            : status;

    private RequestFile WithPieces(Invocation run, RequestFile file) =>
        RestoreFile.Of(file, run.Get(_input.File)) is { } restore ? restore.With(run.Get(_pieces))
        : run.IsGiven(_pieces) ? throw CommandEndedException.Usage("--piece is for a request to restore a shared key")
        : file;
}
