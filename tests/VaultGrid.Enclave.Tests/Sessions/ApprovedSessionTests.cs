namespace VaultGrid.Enclave.Tests;

/// <summary>
/// What a request has to be for a session of a shared key's holders. Each time one thing is wrong, and nothing else refuses it.
/// </summary>
public sealed class ApprovedSessionTests : IAsyncLifetime
{
    private static readonly string[] Signers = ["1/1", "2/2"];

    private SharedGrid _grid = null!;
    private TestCeremony _key = null!;
    private KeyPolicy _policy = null!;

    public async ValueTask InitializeAsync()
    {
        _grid = await SharedGrid.StartAsync();
        _policy = _grid.Policy(KeyKind.Ed25519);
        _key = await _grid.Generate(KeyKind.Ed25519, policy: _policy).RunAsync();
    }

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    [Fact]
    public Task A_request_for_one_cluster_opens_no_session_of_two() =>
        RefusesAsync(RefusalCode.RequestCluster, request => request with { Clusters = null });

    [Fact]
    public Task A_request_for_another_key_opens_no_session_of_this_one() =>
        RefusesAsync(RefusalCode.SessionMismatch, request => request with { Key = Hash256.Sha256([1]) });

    [Fact]
    public Task A_path_that_the_policy_does_not_allow_is_not_signed_at() =>
        RefusesAsync(RefusalCode.PolicyPath, request => request with { Path = DerivationPath.Parse("m/1").Value });

    [Fact]
    public async Task Shares_that_were_made_for_one_request_are_put_together_for_no_other()
    {
        // Both ask for the same bytes, so that the signature would verify.
        var (asked, other) = (_grid.Grid.Approved(Request()), _grid.Grid.Approved(Request()));
        var session = await PlanAsync(asked);
        await session.OpenAsync(asked.Request, asked.Approvals);
        var packets = session.Commitments.ToList();
        foreach (var signer in Signers)
            packets.AddRange((await _grid[signer].AskAsync(session.Step(signer, default))).Packets);
        await _grid["1/2"].RefusesAsync(RefusalCode.SessionMismatch, new AggregateCall(session.Plan, other.Request, packets));
        Assert.Empty((await _grid["1/2"].AskAsync(new AggregateCall(session.Plan, asked.Request, packets))).Culprits);
    }

    private async Task RefusesAsync(RefusalCode code, Func<SignRequest, SignRequest> change)
    {
        var call = _grid.Grid.Approved(change(Request()));
        await _grid["1/1"].RefusesAsync(code, (await PlanAsync(call)).Opening(call.Request, call.Approvals));
    }

    private Task<SharedSession> PlanAsync(PerformCall call) =>
        new SharedSession(_grid, _key.Certified, SharedSigningTests.Protocol(KeyKind.Ed25519), Signers).PlanAsync(
            SessionPurpose.Request,
            Hash256.Sha256(call.Request.Span).AsSpan().ToArray()
        );

    private SignRequest Request() =>
        new()
        {
            Key = _key.Key,
            Path = DerivationPath.Master,
            Subject = SharedSigningTests.Message(KeyKind.Ed25519),
            Id = _grid.Grid.NextId(),
            Cluster = new ClusterId(1),
            Clusters = ClusterSet.Of(1, 2),
            Policy = _policy.Hash(),
            Revocations = 1,
            Expires = _grid.Grid.In(TimeSpan.FromHours(1)),
            Purpose = "a payment",
        };
}
