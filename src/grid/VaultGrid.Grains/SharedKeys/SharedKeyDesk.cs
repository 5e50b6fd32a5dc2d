using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>What signing sessions, evaluations and ceremonies of shared keys need besides the key itself; one for the silo.</summary>
internal sealed class SharedKeyDesk(
    SessionCoordination coordination,
    AuthoritiesView authorities,
    TimeProvider time,
    IOptions<GridGrainOptions> options,
    SharedKeyInstruments instruments
)
{
    public SessionCoordination Coordination => coordination;

    public SessionKeyCache Keys => coordination.SessionKeys;

    public AuthoritiesView Authorities => authorities;

    public TimeProvider Time => time;

    public SharedKeyOptions Options => options.Value.SharedKeys;

    public SharedKeyInstruments Instruments => instruments;

    /// <summary>Asks a node's enclave; one that does not answer in time is <c>enclave.detached</c>.</summary>
    public Task<Outcome<T>> AskAsync<T>(IGrainFactory grains, NodeId node, EnclaveCall<T> call, CancellationToken cancellationToken)
        where T : notnull => Reach(grains, node).AskAsync(call, cancellationToken);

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

    private TimedPort Reach(IGrainFactory grains, NodeId node) => new(grains.Enclave(node), node, Options.StepTimeout, time);
}
