using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>What the vote of a revoked holder is worth, to enclaves and to clients: no more than that of a faulty one.</summary>
public sealed class LapsedVoteTests : IAsyncLifetime
{
    private SharedGrid _grid = null!;
    private TestCeremony _first = null!;

    private VaultState State => _grid["1/1"].Inside.State;

    private IReadOnlyList<VersionVote> Votes => _first.Certified.Votes;

    public async ValueTask InitializeAsync()
    {
        _grid = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 3);
        _first = await _grid.Generate(KeyKind.Ed25519, nodes: ["1/1", "1/2", "1/3"]).RunAsync();
    }

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    [Fact]
    public async Task Version_outlives_the_revocation_of_f_voters_who_vouch_for_nothing()
    {
        await RevokeAsync(Votes[2]);

        Assert.Equal((null, null), await VerdictsAsync(Votes));
        Assert.Equal(_first.Certified.Version.Holders.Take(2), Evidence().Voters(_first.Certified, State));
    }

    [Fact]
    public async Task Revocation_stands_for_no_vote_that_was_not_given()
    {
        await RevokeAsync(Votes[2]);

        await RefusedAsync([Votes[0], Votes[1]]);
        await RefusedAsync([Votes[0], Votes[1], Votes[2] with { Signature = Votes[1].Signature }]);
        await RefusedAsync([Votes[0], Votes[2], Votes[2]]);
    }

    [Fact]
    public async Task More_than_f_revoked_voters_make_no_quorum()
    {
        await RevokeAsync(Votes[1], Votes[2]);

        await RefusedAsync(Votes);
    }

    private async Task RefusedAsync(IReadOnlyList<VersionVote> votes)
    {
        var (enclave, client) = await VerdictsAsync(votes);
        Assert.Contains("not those of a quorum", enclave, StringComparison.Ordinal);
        Assert.Contains("2 holders voted for it, and 3 must have", client, StringComparison.Ordinal);
    }

    private async Task RevokeAsync(params VersionVote[] voters)
    {
        var now = _grid.Enclaves.Time.GetUtcNow();
        var serials = voters.Select(vote => Convert.FromHexString(RoleCertificate.Parse(vote.Certificate.Span).Value.Serial.ToString()));
        var list = _grid.Grid.Clusters[0].List(2, now, [.. serials.Select(serial => (serial, now))]);
        await _grid["1/1"].AskAsync(new AddAuthoritiesCall(new AuthorityBundle([], [list]).ToBytes()));
    }

    private async Task<(string? Enclave, string? Client)> VerdictsAsync(IReadOnlyList<VersionVote> votes)
    {
        var (certified, evidence) = (_first.Certified with { Votes = votes }, _first.Evidence);
        var (versionBytes, evidenceBytes) = (new WireWriter(), new WireWriter());
        CertifiedVersion.Write(versionBytes, certified);
        KeyEvidence.Write(evidenceBytes, evidence);
        List<DeviceStatement> statements = [];
        foreach (var id in _grid.All)
        {
            var said = await _grid[id].AskAsync(new DescribeShareCall(_first.Key));
            statements.Add(new DeviceStatement(said.Statement, said.Certificate, said.Signature));
        }

        var told = new SharedKeyEvidence(versionBytes.ToArray(), evidenceBytes.ToArray(), [.. statements]);
        return (
            Evidence().Verify(certified, BirthRecord.Parse(evidence.Birth.Document.Span).Value, State).Refusal?.Detail,
            VerifiedKey.Verify(_first.Key, told, State.Authorities!, _grid.Enclaves.Time.GetUtcNow()).Refusal?.Detail
        );
    }

    private SharedEvidenceCheck Evidence()
    {
        var certificates = new CertificateGate(new EnclaveClock(_grid.Enclaves.Time, DateTimeOffset.UnixEpoch));
        return new SharedEvidenceCheck(certificates, new RecordCheck(certificates));
    }
}
