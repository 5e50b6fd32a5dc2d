using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Requests;

/// <summary>A request file on the command line, with its document and approvals.</summary>
internal sealed class RequestFileInput : OptionGroup
{
    public Argument<string> File { get; } = Inputs.Argument("FILE", "The request");

    public Option<string?> Document { get; } =
        Inputs.Optional("--document FILE", "The document that the request names, if the document isn't beside the request");

    public Option<string[]> Approvals { get; } = Inputs.Repeated("--approval FILE", "An approval; may be given again");

    public RequestFile Read(Invocation run) => RequestFile.Read(run.Get(File), run.Get(Document));

    public IReadOnlyList<Approval> ReadApprovals(Invocation run) => [.. run.Get(Approvals).Select(ApprovalFile.Read)];
}
