using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// The options of those who read a request: the documents in force, what owners call their contracts' functions (ERC-7730) as far as the
/// policy has approved that by hash, and how much is shown.
/// </summary>
internal sealed class NamesInput : OptionGroup
{
    private readonly Option<string?> _policy = Inputs.Optional(
        "--policy FILE",
        "The policy in force: that policy names tokens, payees and people, and a new policy is compared with it"
    );

    private readonly Option<string?> _replaces = Inputs.Optional(
        "--replaces FILE",
        "The membership record or the rights in force, to compare the new version with"
    );

    private readonly Option<string[]> _descriptors = Inputs.Repeated(
        "--descriptor FILE",
        "What a contract's owner calls the contract's functions (ERC-7730); the policy has the file's hash; may be given again"
    );

    private readonly Option<bool> _details = Inputs.Flag("--details", "Show the technical lines too [default: in a pipe]");
    private readonly Option<bool> _brief = Inputs.Flag("--brief", "Fold the technical lines away [default: on a terminal]");

    /// <summary>From the options and from the file beside the request, without a grid.</summary>
    public RequestView Read(Invocation run, RequestDocument request, string? path = null) =>
        With(run, request.Request, new ReadingContext { InForce = path is null ? [] : InForceFile.Read(path) });

    /// <summary>The same, and what the grid tells of a filed request.</summary>
    public async Task<RequestView> AskAsync(Invocation run, RequestDocument request, RequestStatus status, string? path = null)
    {
        var told = await RequestView.AskAsync(run, request.Request, status);
        return With(run, request.Request, path is null ? told : told with { InForce = [.. told.InForce, .. InForceFile.Read(path)] })
            .WithComparisons(run, request);
    }

    private RequestView With(Invocation run, Request request, ReadingContext context)
    {
        if (run.Get(_details) && run.Get(_brief))
            throw CommandEndedException.Usage("give --details or --brief, not both");
        if (run.Get(_policy) is { } path)
        {
            var policy = PolicyFile.Read(path);
            if (!SiteApprovals.SitesOf(request).Any(site => site.Policy == policy.Hash()))
                throw CommandEndedException.Refused(
                    new Refusal(RefusalCode.PolicySuperseded, $"{path} is not the policy that the request is for ({request.Policy})")
                );
            context = context with { InForce = [.. context.InForce, policy.ToUtf8()] };
        }

        if (run.Get(_replaces) is { } replaced)
            context = context with { InForce = [.. context.InForce, Replaced(request, replaced)] };
        if (run.Get(_descriptors) is { Length: > 0 } files)
        {
            var policy = context.PolicyOf(request)
                ?? throw CommandEndedException.Usage("--descriptor needs --policy: it says which descriptors are approved");
            context = context with { Descriptors = [.. new DescriptorFiles(files, policy.Rules?.Descriptors ?? []).Read()] };
        }

        var view = new RequestView(context) { Warnings = PinnedSites.Warnings(run, request) };
        return run.Get(_details) || run.Get(_brief) ? view with { ShowsDetails = run.Get(_details) } : view;
    }

    private static byte[] Replaced(Request request, string path)
    {
        var utf8 = InputFile.Utf8(path);
        var isNamed = request switch
        {
            ChangeMembershipRequest change => MembershipRecord.Parse(utf8).OrEnd(path).Hash() == change.Replaces,
            ChangeRightsRequest change => Model.Rights.GridRights.Parse(utf8).OrEnd(path).Hash() == change.Replaces,
            _ => throw CommandEndedException.Usage("--replaces is for a change of members or of rights", "give a policy with --policy"),
        };
        return isNamed
            ? utf8
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.StateConflict, $"{path} is not the document that the request replaces")
            );
    }
}
