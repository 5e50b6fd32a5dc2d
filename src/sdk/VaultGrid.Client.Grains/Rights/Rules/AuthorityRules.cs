namespace VaultGrid.Client.Grains;

/// <summary>Keeps out CAs that the grid's rights don't admit, on both ways by which a bundle arrives.</summary>
internal static class AuthorityRules
{
    public static async Task<Outcome<NodeStatus>> CertifyAsync(GuardedCall call, NodeId node, NodeCertification certification)
    {
        if (!(await NewInAsync(call, certification.Authorities).ConfigureAwait(false)).Is(out var found, out var refusal))
            return refusal;
        if (found.Refusal is { } unapproved)
            return unapproved;
        var certified = await call.Grid.CertifyNodeAsync(node, certification, call.Cancellation).ConfigureAwait(false);
        return certified.Then<NodeStatus>(status => call.Access.Seen(status));
    }

    // A CA that waits for its approval must not hold up the week's lists.
    public static async Task<Outcome<AuthoritiesPublished>> PublishAsync(GuardedCall call, AuthorityFile bundle)
    {
        if (!(await NewInAsync(call, bundle).ConfigureAwait(false)).Is(out var found, out var refusal))
            return refusal;
        var published = await call.Grid.PublishAuthoritiesAsync(found.Rest, call.Cancellation).ConfigureAwait(false);
        return found.Refusal is { } unapproved && published.Refusal is null
            ? new Refusal(unapproved.Code, $"{unapproved.Detail}; all else was published")
            : published;
    }

    private static Task<Outcome<NewAuthorities>> NewInAsync(GuardedCall call, AuthorityFile bundle) =>
        NewAuthorities.InAsync(bundle, call.Grid, call.Access.InForce.Document, call.Cancellation);
}
