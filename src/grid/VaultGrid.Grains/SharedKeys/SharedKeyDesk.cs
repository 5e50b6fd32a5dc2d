using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>What signing sessions, evaluations and ceremonies of shared keys need besides the key itself; one for the silo.</summary>
internal sealed class SharedKeyDesk(
    SessionCoordination coordination,
    OtherSites sites,
    SiteDirectory directory,
    AuthoritiesView authorities,
    TimeProvider time,
    IOptions<GridGrainOptions> options,
    SharedKeyInstruments instruments
)
{
    public SessionCoordination Coordination => coordination;

    public PresignRoom PresignRoom { get; } = new(time);

    public KeyRests Rests { get; } = new(time);

    public SessionKeyCache Keys => coordination.SessionKeys;

    public OtherSites Sites => sites;

    public SiteDirectory Directory => directory;

    public AuthoritiesView Authorities => authorities;

    public TimeProvider Time => time;

    public SharedKeyOptions Options => options.Value.SharedKeys;

    public SiteOptions SiteOptions => options.Value.Sites;

    public SharedKeyInstruments Instruments => instruments;

    /// <summary>True where another site has one of the nodes, and so may coordinate too.</summary>
    public bool IsAcrossSites(IEnumerable<NodeId> nodes) => !nodes.All(sites.IsLocal);

    /// <summary>True where another site has one of the request's clusters.</summary>
    public bool IsAcrossSites(Request request) => sites.HaveClusterOf(request);

    /// <summary>Asks a node's enclave, at any site; one that does not answer in time is <c>enclave.detached</c>.</summary>
    public Task<Outcome<T>> AskAsync<T>(IGrainFactory grains, NodeId node, EnclaveCall<T> call, CancellationToken cancellationToken)
        where T : notnull => Reach(grains, node).AskAsync(call, cancellationToken);

    /// <summary>
    /// Asks all holders of a key for a statement. One from another site counts only under its holder's device key, and the last f are not
    /// waited for long.
    /// </summary>
    public async Task<Outcome<SignedStatement>[]> AskHoldersAsync(
        IGrainFactory grains,
        IReadOnlyList<KeyHolder> holders,
        int faulty,
        EnclaveCall<SignedStatement> call,
        CancellationToken cancellationToken
    )
    {
        var asked = holders.Select(holder => AskHolderAsync(grains, holder, call, cancellationToken)).ToList();
        return await (IsAcrossSites(holders.Select(holder => holder.Node)) ? AwaitMostAsync(asked, faulty) : Task.WhenAll(asked));
    }

    /// <summary>The answers of several enclaves. The last f are not waited for long.</summary>
    public async Task<Outcome<T>[]> AwaitMostAsync<T>(List<Task<Outcome<T>>> asked, int faulty)
        where T : notnull
    {
        while (asked.Count(HasAnswered) < asked.Count - faulty && asked.FindAll(one => !one.IsCompleted) is [_, ..] pending)
            await Task.WhenAny(pending);
        await ((Task)Task.WhenAll(asked))
            .WaitAsync(Options.CeremonyPatience, time, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        Outcome<T> late = new Refusal(RefusalCode.EnclaveDetached, "the holder did not answer with the others");
        return await Task.WhenAll(asked.Select(one => one.IsCompleted ? one : Task.FromResult(late)));

        static bool HasAnswered(Task<Outcome<T>> one) =>
            one is { IsCompletedSuccessfully: true, Result.Refusal: null or { Code: not RefusalCode.EnclaveDetached } };
    }

    /// <summary>The version that holders state, with the most votes that count; null where none has a quorum of them.</summary>
    public async Task<CertifiedVersion?> BestVotedAsync(
        IGrainFactory grains,
        IEnumerable<ShareStatement> same,
        int quorum,
        TrustedAuthorities? trusted,
        CancellationToken cancellationToken
    )
    {
        // Enclaves keep the votes with the certificates of their time.
        var stated = await Task.WhenAll(same.Select(said => RenewedVotes.OfAsync(this, grains, said.Certified, cancellationToken)));
        return stated
            .Select(each => VotedVersion.Of(each, each.Version.Holders, quorum, trusted, authorities.Certificates, time.GetUtcNow()))
            .MaxBy(voted => voted?.Votes.Count ?? 0);
    }

    /// <summary>What a node says of its share of a key.</summary>
    public async Task<Outcome<ShareStatement>> ShareAsync(
        IGrainFactory grains,
        NodeId node,
        Hash256 key,
        CancellationToken cancellationToken
    ) =>
        (await AskAsync(grains, node, new DescribeShareCall(key), cancellationToken)).Then(said =>
            ShareStatement.Parse(said.Statement.Span)
        );

    /// <summary>A node's session key of this hour.</summary>
    public async Task<Outcome<SignedStatement>> SessionKeyAsync(IGrainFactory grains, NodeId node, CancellationToken cancellationToken) =>
        await Keys.GetAsync(node, Reach(grains, node), cancellationToken);

    /// <summary>The same from the node itself: this silo may know the key of an enclave that has restarted, or was replaced.</summary>
    public Task<Outcome<SignedStatement>> FreshSessionKeyAsync(IGrainFactory grains, NodeId node, CancellationToken cancellationToken)
    {
        Keys.Forget(node);
        return SessionKeyAsync(grains, node, cancellationToken);
    }

    private async Task<Outcome<SignedStatement>> AskHolderAsync(
        IGrainFactory grains,
        KeyHolder holder,
        EnclaveCall<SignedStatement> call,
        CancellationToken cancellationToken
    ) =>
        (await AskAsync(grains, holder.Node, call, cancellationToken)).Then<SignedStatement>(signed =>
            sites.IsLocal(holder.Node) || signed.IsBy(holder, authorities.Certificates)
                ? signed
                : new Refusal(RefusalCode.EnclaveDetached, $"the statement is not signed by the device key of holder {holder.Node}")
        );

    private TimedPort Reach(IGrainFactory grains, NodeId node) => new(sites.Enclave(grains, node), node, Options.StepTimeout, time);
}
