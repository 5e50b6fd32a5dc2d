using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// What is asked of a shared key's holders besides signatures: each time one thing is wrong, and nothing else refuses it.
/// </summary>
public sealed class ShareGuardTests : IAsyncLifetime
{
    private SharedGrid _grid = null!;
    private KeyPolicy _policy = null!;
    private TestCeremony _first = null!;

    public async ValueTask InitializeAsync()
    {
        _grid = await SharedGrid.StartAsync();
        _policy = _grid.Policy(KeyKind.Ed25519);
        _first = await _grid.Generate(KeyKind.Ed25519, policy: _policy).RunAsync();
    }

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    [Fact]
    public async Task A_refresh_that_too_few_approved_is_not_held()
    {
        var approved = _grid.RefreshRequest(_first.Certified);
        await _grid["1/1"]
            .RefusesAsync(
                RefusalCode.ApprovalQuorum,
                await _grid.Refresh(_first.Certified, approved with { Approvals = [approved.Approvals[0]] }).OpeningAsync()
            );
    }

    [Fact]
    public async Task A_refresh_that_was_approved_for_another_cluster_alone_is_not_held_here()
    {
        var approved = _grid.Grid.Approved(_grid.Ask([new ClusterId(2)], (id, cluster, several) => new RefreshKeyRequest
                {
                    Key = _first.Key,
                    Replaces = _first.Certified.Version.Hash(),
                    Id = id,
                    Cluster = cluster,
                    Clusters = several,
                    Policy = _grid.Grid.AdminPolicy.Hash(),
                    Revocations = 1,
                    Expires = _grid.Grid.In(TimeSpan.FromHours(1)),
                    Purpose = "new shares",
                }));
        await _grid["1/1"].RefusesAsync(RefusalCode.RequestCluster, await _grid.Refresh(_first.Certified, approved).OpeningAsync());
    }

    [Fact]
    public async Task A_version_among_strangers_alone_needs_the_request_for_them()
    {
        var refresh = _grid.Refresh(_first.Certified, _grid.RefreshRequest(_first.Certified));
        refresh.Silent.Add("2/2");
        var version = (await refresh.RunAsync()).Certified.Version;

        // Four certified devices call themselves its holders, and all of them vote for it.
        LyingDevice[] devices = [.. ((string[])["1/6", "1/7", "2/6", "2/7"]).Select(Device)];
        version = version with
        {
            Holders =
            [
                .. devices.Select(device => new KeyHolder(
                    device.Node,
                    new Hash256(RoleCertificate.Parse(device.Certificate.Span).Value.Key.SpkiHash.Span)
                )),
            ],
        };
        var votes = devices.Select(
            (device, i) => new VersionVote((byte)(i + 1), device.Certificate, device.SignBytes(VersionVote.Statement(version)))
        );
        await _grid["2/2"]
            .RefusesAsync(RefusalCode.SessionMismatch, new LearnVersionCall(new CertifiedVersion(version, [.. votes]), null, default, []));
    }

    [Fact]
    public async Task A_device_takes_the_place_of_the_one_that_the_request_names()
    {
        var (old, fresh) = (_grid.Holder("2/2"), new KeyHolder(NodeId.Parse("2/2"), Hash256.Sha256([1])));
        await _grid["1/1"]
            .RefusesAsync(RefusalCode.StateConflict, _grid.ReplaceRequest(_first.Key, old with { Device = Hash256.Sha256([2]) }, fresh));
        await _grid["1/1"].AskAsync(_grid.ReplaceRequest(_first.Key, old, fresh));
    }

    [Fact]
    public async Task A_node_takes_no_other_device_for_its_own()
    {
        var replaced = _grid.ReplaceRequest(_first.Key, _grid.Holder("2/2"), new KeyHolder(NodeId.Parse("2/2"), Hash256.Sha256([1])));
        await _grid["2/2"].RefusesAsync(RefusalCode.NodeForeign, replaced);
    }

    [Fact]
    public async Task A_key_is_deleted_under_the_policy_that_the_request_names()
    {
        await _grid["1/1"].RefusesAsync(RefusalCode.StateConflict, _grid.DeleteRequest(_first.Key, _policy with { Quorum = 3 }));
        await _grid["1/1"].AskAsync(_grid.DeleteRequest(_first.Key, _policy));
    }

    [Fact]
    public void The_witness_of_a_birth_is_one_of_the_nodes_that_the_request_names()
    {
        var evidence = _first.Evidence;
        Assert.Null(Evidence().Verify(evidence, State).Refusal);
        var (stranger, birth) = (Device("1/9"), evidence.Birth);
        var signature = stranger.SignBytes(ApprovedRecord.Statement(birth.Request.Span, birth.Document.Span, birth.Time));
        var told = evidence with { Birth = birth with { Witness = stranger.Certificate, Signature = signature } };
        Assert.Equal(RefusalCode.SessionMismatch, Evidence().Verify(told, State).Refusal?.Code);
    }

    [Fact]
    public void A_vote_is_the_signature_of_the_holders_own_device_over_this_version()
    {
        var version = _first.Certified.Version;
        VersionVote[] votes = [.. _first.Certified.Votes.Take(3)];
        Assert.Null(Verify(votes).Refusal);

        // Another device of the same name, whose certificate is good; and the holder's own signature of something else.
        var other = Device(version.Holders[votes[2].Share - 1].Node.ToString());
        Assert.Equal(
            RefusalCode.SessionMismatch,
            Verify([
                .. votes[..2],
                votes[2] with
                {
                    Certificate = other.Certificate,
                    Signature = other.SignBytes(VersionVote.Statement(version)),
                },
            ]).Refusal?.Code
        );
        Assert.Equal(RefusalCode.SessionMismatch, Verify([.. votes[..2], votes[2] with { Signature = votes[1].Signature }]).Refusal?.Code);

        Outcome<Protocols.SharedKey> Verify(VersionVote[] brought) =>
            Evidence().Verify(new CertifiedVersion(version, brought), BirthRecord.Parse(_first.Evidence.Birth.Document.Span).Value, State);
    }

    private VaultState State => ((CorePort)_grid["1/1"].Port).State;

    private SharedEvidenceCheck Evidence()
    {
        var certificates = new CertificateGate(new EnclaveClock(_grid.Enclaves.Time, DateTimeOffset.UnixEpoch));
        return new SharedEvidenceCheck(certificates, new RecordCheck(certificates));
    }

    private LyingDevice Device(string id)
    {
        var node = NodeId.Parse(id);
        return new LyingDevice(_grid.Grid.Leaf(_grid.Grid.Clusters[(int)node.Cluster.Number - 1], CertificateIdentity.Device(node)));
    }
}
