using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Custodies;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.History;

/// <summary>One row for each request, whoever writes it, and whichever version began it.</summary>
public sealed class RequestRecordTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Requests_of_the_released_version_go_on_with_their_approvals_and_are_counted_once(bool onPostgres)
    {
        await using var site = await VaultSite.StartWithKeyAsync(1, onPostgres ? [VaultSite.OnPostgres] : []);
        var (signed, open) = (site.SignRequest(1), RequestDocument.Of(site.SignRequest(2)));
        var done = (await site.ExecuteAsync(signed)).EnsureDone();
        await site.Grid.SubmitAsync(new RequestSubmission(open.Utf8), VaultSite.Cancellation);
        await site.Grid.ApproveAsync(open.Request.Id, site.Approve(open, 0), VaultSite.Cancellation);
        await site.StoreAsReleasedAsync(signed.Id);
        await site.StoreAsReleasedAsync(open.Request.Id);

        Assert.Equal(
            open.Utf8.ToArray(),
            (await site.Grid.GetRequestAsync(open.Request.Id, VaultSite.Cancellation)).Value.Request!.Value.ToArray()
        );
        Assert.Equal(RefusalCode.RequestConflict, (await site.ExecuteAsync(signed with { Purpose = "another" })).Code());
        Assert.Equal(done.Changed, (await site.ExecuteAsync(signed)).EnsureDone().Changed);
        Assert.Equal(2, (await site.Grid.ApproveAsync(open.Request.Id, site.Approve(open, 1), VaultSite.Cancellation)).Value.Approvals);
        (await site.Grid.ExecuteAsync(open.Request.Id, VaultSite.Cancellation)).EnsureDone();
        Assert.Equal(2, await SignaturesAsync(site));
    }

    [Fact]
    public async Task Repetitions_at_one_silo_are_signed_once_and_those_at_several_get_one_answer()
    {
        await using var site = await VaultSite.StartWithKeyAsync(2);
        var repeated = site.SignRequest();
        var (submission, approvals) = site.Approved(repeated);
        var filed = site.Grid.SubmitAsync(submission, VaultSite.Cancellation);
        var answers = await Task.WhenAll(
            Enumerable.Range(0, 16).Select(_ => site.Grid.ExecuteApprovedAsync(submission, approvals, VaultSite.Cancellation))
        );
        Assert.Null((await filed).Refusal);
        Assert.Single(answers.DistinctBy(answer => answer.EnsureDone().Changed));
        _ = (await site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation)).Value;
        Assert.Single(
            (await site.Grid.ListAuditAsync(VaultSite.Cluster, new PageQuery { Limit = 100 }, VaultSite.Cancellation)).Value.Items,
            entry => entry.Request == answers[0].Value.Hash
        );

        RequestDesk[] desks = [DeskAt(site, 1), DeskAt(site, 2)];
        for (var round = 1; round <= 20; round++)
        {
            var request = site.SignRequest(round);
            var command = Command(site, request);
            var racing = Task.WhenAll(desks.Select(desk => desk.ExecuteApprovedAsync(request.Id, command, VaultSite.Cancellation)));
            if (round % 2 == 0)
                Assert.Null(
                    (await site.Grid.SubmitAsync(new RequestSubmission(command.Submission.Request), VaultSite.Cancellation)).Refusal
                );
            var told = Assert.Single((await racing).Select(answer => answer.ToOutcome().Value.Changed).Distinct());
            Assert.Equal(told, (await site.Grid.GetRequestAsync(request.Id, VaultSite.Cancellation)).EnsureDone().Changed);
        }

        Assert.Equal(21, await SignaturesAsync(site));
    }

    [Fact]
    public async Task Nobody_gets_a_signature_whose_commit_failed_and_the_writer_goes_on()
    {
        await using var site = await VaultSite.StartWithKeyAsync(1, VaultSite.OnPostgres);
        await site.SqlAsync(
            """
            CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE disk_full; END $$;
            CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON request_history INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fail()
            """
        );
        var requests = Enumerable.Range(0, 8).Select(number => site.SignRequest(number)).ToList();
        Assert.All(await Task.WhenAll(requests.Select(request => site.ExecuteAsync(request))), answer =>
            Assert.Equal(RefusalCode.GridUnavailable, answer.Code())
        );
        await site.SqlAsync("DROP TRIGGER at_commit ON request_history");
        Assert.All(await Task.WhenAll(requests.Select(request => site.ExecuteAsync(request))), answer => answer.EnsureDone());
        Assert.Equal(8, await SignaturesAsync(site));
    }

    [Fact]
    public async Task A_repetition_at_another_silo_uses_a_limit_once()
    {
        const string Client = "0x52908400098527886E0F7030069857D2E4169EE7";
        await using var site = await VaultSite.StartAsync(2);
        await site.CertifyAllAsync();
        await site.MakeMembersAsync(1, 2);
        var policy = site.Admins.KeyPolicy() with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Rules = PolicyRules
                .Create(
                    [PolicyRule.Understand("permit transfer to clients total 2.2 ETH in 1d with 1 of desk").Value],
                    [PolicyToken.TryParse("eip155:1/coin ETH 18", out var coin) ? coin : throw new FormatException()],
                    [NamedAddress.TryParse($"clients {Client}", out var client) ? client : throw new FormatException()],
                    [ApproverGroup.TryParse("desk 1 2", out var desk) ? desk : throw new FormatException()]
                )
                .Value,
        };
        var key = (await site.ExecuteAsync(site.Admins.CreateKey(policy), policy.ToUtf8())).EnsureDone().Key!.Value;
        var first = Pay(0);
        var (command, desks) = (Command(site, first), new[] { DeskAt(site, 1), DeskAt(site, 2) });
        Assert.All(await Task.WhenAll(desks.Select(silo => silo.ExecuteApprovedAsync(first.Id, command, VaultSite.Cancellation))), answer =>
            Assert.Null(answer.Refusal)
        );
        (await site.ExecuteAsync(Pay(1))).EnsureDone();

        SignRequest Pay(ulong nonce) =>
            site.Admins.Sign(
                key,
                policy,
                new SigningSubject.EthereumTransaction(
                    new Eip1559Transaction
                    {
                        ChainId = 1,
                        Nonce = nonce,
                        GasLimit = 21000,
                        To = EthereumAddress.Parse(Client).Value,
                        Value = (UInt256)1_000_000_000_000_000_000UL,
                        MaxFeePerGas = 100,
                        MaxPriorityFeePerGas = 1,
                    }.EncodeUnsigned()
                )
            );
    }

    [Fact]
    public async Task A_released_row_that_a_crash_left_ahead_of_its_state_stays_done()
    {
        await using var site = await VaultSite.StartWithKeyAsync(1);
        var request = site.SignRequest();
        await site.Grid.SubmitAsync(site.Approved(request).Submission, VaultSite.Cancellation);
        await site.StoreAsReleasedAsync(request.Id);
        (await site.ExecuteAsync(request)).EnsureDone();
        await site.SqlAsync($"UPDATE request_history SET papers = NULL WHERE request_id = '{request.Id.Value}'");
        (await site.Grid.SubmitAsync(site.Approved(request).Submission, VaultSite.Cancellation)).EnsureDone();
        Assert.Equal(1, await SignaturesAsync(site));
    }

    [Fact]
    public async Task A_write_that_waits_for_a_lock_holds_up_no_later_request()
    {
        await using var site = await VaultSite.StartWithKeyAsync(1, VaultSite.OnPostgres);
        var stuck = site.SignRequest(1);
        await site.Grid.SubmitAsync(site.Approved(stuck).Submission, VaultSite.Cancellation);
        await using var session = await site.Service<NpgsqlDataSource>().OpenConnectionAsync(VaultSite.Cancellation);
        await using var transaction = await session.BeginTransactionAsync(VaultSite.Cancellation);
        await using (var hold = new NpgsqlCommand("SELECT 1 FROM request_history FOR UPDATE", session))
            await hold.ExecuteNonQueryAsync(VaultSite.Cancellation);
        var waiting = site.ExecuteAsync(stuck);
        await VaultSite.UntilAsync("it waits", async () =>
            await site.SqlAsync("SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'")
                is not null
        );
        (await site.ExecuteAsync(site.SignRequest(2))).EnsureDone();
        await transaction.RollbackAsync(VaultSite.Cancellation);
        (await waiting).EnsureDone();
    }

    // The desk of a silo that has one node's enclave.
    private static RequestDesk DeskAt(VaultSite site, uint node)
    {
        var holders = new HolderBook(new NodeRoute(), new OneAttachment(site.Service<IEnclaveAttachments>(), node), TimeProvider.System);
        var executors = With<RequestExecutors>(With<CopiedKeyExecutor>(holders));
        var execution = With<RequestExecution>(With<RequestAttempts>(executors));
        return With<RequestDesk>(With<RequestHandling>(execution));

        T With<T>(object part) => ActivatorUtilities.CreateInstance<T>(site.Service<IServiceProvider>(), part);
    }

    private static ExecuteRequest Command(VaultSite site, Request request)
    {
        var (submission, approvals) = site.Approved(request);
        return new(
            new SubmitRequest(submission.Request, default, VaultSite.Caller),
            [.. approvals.Select(given => new GivenApproval(given.Certificate, given.Signature))]
        );
    }

    private static async Task<long> SignaturesAsync(VaultSite site) =>
        (await site.Grid.GetKeyAsync(VaultSite.Cluster, VaultSite.Treasury, VaultSite.Cancellation)).Value.Signatures;

    private sealed class OneAttachment(IEnclaveAttachments all, uint index) : IEnclaveAttachments
    {
        public IEnclavePort? Find(NodeId node) => node.Index == index ? all.Find(node) : null;
    }
}
