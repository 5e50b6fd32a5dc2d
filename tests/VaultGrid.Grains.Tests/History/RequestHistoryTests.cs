using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Tests.History;

/// <summary>What every request history must do; each database runs all of it.</summary>
public abstract class RequestHistoryTests
{
    private static readonly DateTimeOffset Start = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly Hash256 Key = Hash256.Sha256([7]);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>An empty history.</summary>
    internal abstract Task<IRequestHistory> OpenAsync();

    /// <summary>Opens it again as a database that a program of before several clusters were indexed has left.</summary>
    internal abstract Task<IRequestHistory> UpgradeAsync();

    /// <summary>Adds many requests of others to the tables by cluster and customer.</summary>
    internal abstract Task FillAsync(int rows);

    /// <summary>How much the database looks at for a change: rows, or steps of its machine.</summary>
    internal abstract Task<long> ReadWhileAsync(Func<Task> change);

    [Fact]
    public async Task Thousands_of_requests_are_paged_newest_first_each_once()
    {
        var history = await OpenAsync();
        var count = Soak.Cases(10_000);
        await Task.WhenAll(Enumerable.Range(0, count).Select(number => PutAsync(history, Report(number))));

        var seen = new List<RequestId>();
        string? after = null;
        do
        {
            var page = (await history.ListAsync(new HistoryQuery(after, 500, null, null, null), Cancellation)).Value;
            seen.AddRange(page.Requests.Select(request => request.RequestId));
            after = page.Next;
        } while (after is not null);
        Assert.Equal(count, seen.Count);
        Assert.Equal(count, seen.Distinct().Count());

        // What comes later stands before what came earlier.
        await PutAsync(history, Report(count));
        var newest = (await history.ListAsync(new HistoryQuery(null, 1, null, null, null), Cancellation)).Value;
        Assert.Equal(Report(count).RequestId, Assert.Single(newest.Requests).RequestId);
        Assert.NotNull(newest.Next);
    }

    [Fact]
    public async Task Ids_of_the_past_of_now_and_of_the_far_future_are_found_at_once_and_after_a_restart()
    {
        var history = await OpenAsync();
        RequestReport[] reports =
        [
            .. ((int[])[0, -1000, 1, 89, 91, 100_000, -1]).Select(days =>
                Report(days) with
                {
                    RequestId = new(Guid.CreateVersion7(DateTimeOffset.UtcNow.AddDays(days))),
                }
            ),
        ];
        foreach (var report in reports)
        {
            Assert.Null((await history.FindAsync(report.RequestId, Cancellation)).Report);
            await PutAsync(history, report);
            Assert.Equal(report.Hash, (await history.FindAsync(report.RequestId, Cancellation)).Report?.Hash);
        }

        history = await UpgradeAsync();
        foreach (var report in reports)
            Assert.Equal(report.Hash, (await history.FindAsync(report.RequestId, Cancellation)).Report?.Hash);
    }

    [Fact]
    public async Task Filters_choose_by_cluster_state_and_caller()
    {
        var history = await OpenAsync();
        for (var i = 0; i < 60; i++)
        {
            await PutAsync(
                history,
                Report(i) with
                {
                    Cluster = new ClusterId((uint)((i % 2) + 1)),
                    State = (RequestState)(i % 3),
                    Caller = $"caller {i % 5}",
                }
            );
        }

        Assert.Equal(30, await CountAsync(history, new HistoryQuery(null, 100, new ClusterId(1), null, null)));
        Assert.Equal(20, await CountAsync(history, new HistoryQuery(null, 100, null, RequestState.Done, null)));
        Assert.Equal(12, await CountAsync(history, new HistoryQuery(null, 100, null, null, "caller 3")));
        Assert.Equal(2, await CountAsync(history, new HistoryQuery(null, 100, new ClusterId(2), RequestState.Done, "caller 1")));
        Assert.Equal(0, await CountAsync(history, new HistoryQuery(null, 100, null, null, "caller 3' OR '1'='1")));
    }

    [Fact]
    public async Task A_request_of_several_clusters_stands_under_each_of_them_in_its_place_once()
    {
        var history = await OpenAsync();
        for (var i = 0; i < 40; i++)
            await PutAsync(history, OfSeveral(i));

        // Written anew, as every request is whose state moves: nothing is listed twice.
        await PutAsync(history, OfSeveral(3) with { State = RequestState.Done, Changed = Start.AddSeconds(1) });

        Assert.Equal(Numbers(i => i % 4 is 0 or 1), await PagedAsync(history, new HistoryQuery(null, 3, new ClusterId(1), null, null)));
        Assert.Equal(
            Numbers(i => i % 4 is 1 or 2 or 3),
            await PagedAsync(history, new HistoryQuery(null, 7, new ClusterId(2), null, null))
        );
        Assert.Equal(Numbers(i => i % 4 is 1 or 3), await PagedAsync(history, new HistoryQuery(null, 1, new ClusterId(3), null, null)));
        Assert.Equal([3], await PagedAsync(history, new HistoryQuery(null, 10, new ClusterId(3), RequestState.Done, null)));
        Assert.Empty(await PagedAsync(history, new HistoryQuery(null, 10, new ClusterId(4), null, null)));
        Assert.Equal(
            Numbers(i => i % 4 is 0 or 1 or 3),
            await PagedAsync(history, new HistoryQuery(null, 4, null, null, null) { Among = [new ClusterId(1), new ClusterId(3)] })
        );
        Assert.Equal(20, (await history.ListOpenAsync(new ClusterId(1), DateTimeOffset.MaxValue, 100, Cancellation)).Count);
        Assert.Equal(19, (await history.ListOpenAsync(new ClusterId(3), DateTimeOffset.MaxValue, 100, Cancellation)).Count);
    }

    [Fact]
    public async Task Rows_of_a_program_of_before_stand_under_each_of_their_clusters_too()
    {
        var history = await OpenAsync();
        for (var i = 0; i < 8; i++)
            await PutAsync(history, OfSeveral(i));
        history = await UpgradeAsync();
        Assert.Equal([7, 5, 3, 1], await PagedAsync(history, new HistoryQuery(null, 10, new ClusterId(3), null, null)));
        await PutAsync(history, OfSeveral(9));
        Assert.Equal([9, 7, 5, 3, 1], await PagedAsync(history, new HistoryQuery(null, 2, new ClusterId(3), null, null)));
    }

    [Fact]
    public async Task A_customer_s_requests_are_those_that_were_so_when_they_were_filed()
    {
        var history = await OpenAsync();
        for (var i = 0; i < 40; i++)
            await PutAsync(
                history,
                OfSeveral(i) with
                {
                    Customers =
                        i % 3 == 0 ? ["acme", "zenith"]
                        : i % 3 == 1 ? ["acme"]
                        : [],
                }
            );
        await PutAsync(history, OfSeveral(1) with { Customers = ["acme"], State = RequestState.Done, Changed = Start.AddSeconds(1) });

        Assert.Equal(Numbers(i => i % 3 is 0), await PagedAsync(history, new HistoryQuery(null, 4, null, null, null, "zenith")));
        Assert.Equal(Numbers(i => i % 3 is 0 or 1), await PagedAsync(history, new HistoryQuery(null, 4, null, null, null, "acme")));
        Assert.Equal(
            Numbers(i => i % 3 is 0 && i % 4 is 1 or 3),
            await PagedAsync(history, new HistoryQuery(null, 4, new ClusterId(3), null, null, "zenith"))
        );
        Assert.Empty(await PagedAsync(history, new HistoryQuery(null, 4, null, null, null, "acme' OR '1'='1")));
    }

    [Fact]
    public async Task A_row_keeps_its_place_and_is_listed_without_bytes()
    {
        var history = await OpenAsync();
        await PutAsync(history, Report(1));
        await PutAsync(history, Report(2));
        var done = Report(1) with
        {
            State = RequestState.Done,
            Changed = Start.AddSeconds(5),
            Request = new byte[] { 1 },
            Document = new byte[] { 2 },
        };
        await PutAsync(history, done);

        var page = (await history.ListAsync(new HistoryQuery(null, 10, null, null, null), Cancellation)).Value;
        Assert.Equal([Report(2).RequestId, Report(1).RequestId], page.Requests.Select(request => request.RequestId));
        Assert.Equal(RequestState.Done, page.Requests[1].State);
        Assert.True(page.Requests[1].Request.IsEmpty && page.Requests[1].Document.IsEmpty);
        Assert.Null(page.Next);
    }

    [Fact]
    public async Task A_record_comes_back_whole_and_of_all_that_were_made_of_it_one_is_written()
    {
        var history = await OpenAsync();
        var (report, node) = (Report(1) with { Request = new byte[] { 1 }, Document = new byte[2 << 20] }, new NodeId(new ClusterId(1), 2));
        for (var round = 0; round < 2; round++)
        {
            var read = await history.FindAsync(report.RequestId, Cancellation);
            var rivals = Enumerable
                .Range(0, 4)
                .Select(number =>
                    read with
                    {
                        Report = report,
                        Tried = node,
                        Approvals = read.Approvals.Add(new GivenApproval(new[] { (byte)number }, default)),
                    }
                );
            var written = Assert.Single((await Task.WhenAll(rivals.Select(history.SaveAsync))).OfType<RequestRecord>());
            Assert.Null(
                await history.SaveAsync(
                    read with
                    {
                        Report = report with { State = RequestState.Done, Key = Key, Signature = Signature() },
                    }
                )
            );

            var found = await history.FindAsync(report.RequestId, Cancellation);
            Assert.Equal(
                (written.Version, node, 1, 2 << 20),
                (found.Version, found.Tried, found.Report!.Request.Length, found.Report.Document.Length)
            );
            Assert.Equal(
                written.Approvals.Select(given => given.Certificate.Span[0]),
                found.Approvals.Select(given => given.Certificate.Span[0])
            );
        }

        Assert.Equal(0, await history.CountSignaturesAsync(report.Cluster, Key, Cancellation));
    }

    [Fact]
    public async Task A_signing_is_counted_once_however_often_its_row_is_written()
    {
        var history = await OpenAsync();
        var cluster = new ClusterId(1);
        var signed = Report(1) with { State = RequestState.Done, Key = Key, Signature = Signature(), Changed = Start.AddSeconds(1) };
        await PutAsync(history, Report(1) with { Key = Key });
        Assert.Equal(0, await history.CountSignaturesAsync(cluster, Key, Cancellation));
        await PutAsync(history, signed);
        await PutAsync(history, signed);
        await Task.WhenAll(
            Enumerable.Range(2, 99).Select(number => PutAsync(history, signed with { RequestId = Report(number).RequestId }))
        );
        Assert.Equal(100, await history.CountSignaturesAsync(cluster, Key, Cancellation));
        Assert.Equal(0, await history.CountSignaturesAsync(new ClusterId(2), Key, Cancellation));
    }

    [Fact]
    public async Task Open_requests_are_found_by_their_expiry()
    {
        var history = await OpenAsync();
        for (var i = 0; i < 10; i++)
            await PutAsync(
                history,
                Report(i) with
                {
                    Expires = Start.AddMinutes(10 - i),
                    State = i == 9 ? RequestState.Done : RequestState.Open,
                }
            );
        var late = await history.ListOpenAsync(new ClusterId(1), Start.AddMinutes(4), 10, Cancellation);
        Assert.Equal([Report(8).RequestId, Report(7).RequestId], late);
        Assert.Equal(9, (await history.ListOpenAsync(new ClusterId(1), DateTimeOffset.MaxValue, 100, Cancellation)).Count);
        Assert.Empty(await history.ListOpenAsync(new ClusterId(2), DateTimeOffset.MaxValue, 100, Cancellation));
    }

    [Theory]
    [InlineData("x", 10)]
    [InlineData("-1", 10)]
    [InlineData("0", 10)]
    [InlineData("99999999999999999999", 10)]
    [InlineData(null, 0)]
    [InlineData(null, 501)]
    public async Task A_page_that_is_none_is_refused(string? after, int limit)
    {
        var history = await OpenAsync();
        Assert.Equal(
            RefusalCode.PageInvalid,
            (await history.ListAsync(new HistoryQuery(after, limit, null, null, null), Cancellation)).Refusal?.Code
        );
    }

    [Fact]
    public async Task What_expired_long_ago_is_found_from_the_oldest_on_and_removed_while_signatures_stay_counted()
    {
        var history = await OpenAsync();
        for (var i = 0; i < 20; i++)
            await PutAsync(
                history,
                OfSeveral(i) with
                {
                    Expires = Start.AddDays(i),
                    State = RequestState.Done,
                    Signature = Signature(),
                    Key = Key,
                    Customers = ["acme"],
                }
            );
        var signed = await history.CountSignaturesAsync(new ClusterId(1), Key, Cancellation);
        Assert.Empty(await history.ListExpiredAsync(Start, 100, Cancellation));
        Assert.Equal(3, (await history.ListExpiredAsync(Start.AddDays(15), 3, Cancellation)).Count);
        var old = await history.ListExpiredAsync(Start.AddDays(15), 100, Cancellation);
        Assert.Equal(Enumerable.Range(0, 15).Select(number => Report(number).RequestId), old);

        foreach (var request in old)
            await history.RemoveAsync(request, Cancellation);
        Assert.Equal([19, 18, 17, 16, 15], await PagedAsync(history, new HistoryQuery(null, 2, null, null, null)));
        Assert.Equal([19, 17, 15], await PagedAsync(history, new HistoryQuery(null, 10, new ClusterId(3), null, null)));
        Assert.Equal(signed, await history.CountSignaturesAsync(new ClusterId(1), Key, Cancellation));
    }

    [Fact]
    public async Task Removing_a_request_costs_the_same_however_many_there_are()
    {
        const int Others = 50_000;
        var history = await OpenAsync();
        await PutAsync(history, OfSeveral(1) with { Customers = ["acme"] });
        await FillAsync(Others);
        Assert.InRange(await ReadWhileAsync(() => history.RemoveAsync(OfSeveral(1).RequestId, Cancellation)), 0, Others / 10);
        Assert.Equal(0, await CountAsync(history, new HistoryQuery(null, 10, new ClusterId(3), null, null)));
    }

    private static async Task PutAsync(IRequestHistory history, RequestReport report) =>
        Assert.NotNull(await history.SaveAsync(await history.FindAsync(report.RequestId, Cancellation) with { Report = report }));

    private static async Task<int> CountAsync(IRequestHistory history, HistoryQuery query) =>
        (await history.ListAsync(query, Cancellation)).Value.Requests.Length;

    // Of cluster 1, of 1, 2 and 3, of 2, and of 2 and 3.
    private static RequestReport OfSeveral(int number) =>
        (number % 4) switch
        {
            0 => Report(number),
            1 => Report(number) with { Clusters = [new ClusterId(1), new ClusterId(2), new ClusterId(3)] },
            2 => Report(number) with { Cluster = new ClusterId(2) },
            _ => Report(number) with { Cluster = new ClusterId(2), Clusters = [new ClusterId(2), new ClusterId(3)] },
        };

    private static IEnumerable<int> Numbers(Func<int, bool> wanted) => Enumerable.Range(0, 40).Where(wanted).Reverse();

    // Page after page, by the numbers that the requests were made of.
    private static async Task<List<int>> PagedAsync(IRequestHistory history, HistoryQuery query)
    {
        var known = Enumerable.Range(0, 40).ToDictionary(number => Report(number).RequestId);
        var seen = new List<int>();
        string? after = null;
        do
        {
            var page = (await history.ListAsync(query with { After = after }, Cancellation)).Value;
            seen.AddRange(page.Requests.Select(request => known[request.RequestId]));
            after = page.Next;
        } while (after is not null);
        return seen;
    }

    private static RequestReport Report(int number)
    {
        var bytes = new byte[16];
        System.Buffers.Binary.BinaryPrimitives.WriteInt32BigEndian(bytes, number);
        return new RequestReport
        {
            RequestId = RequestId.FromRandom(bytes),
            Hash = Hash256.Sha256(bytes),
            Action = "sign",
            Cluster = new ClusterId(1),
            State = RequestState.Open,
            Caller = "vaultgrid://client/desk",
            Filed = Start,
            Changed = Start,
            Expires = Start.AddHours(1),
        };
    }

    private static SignatureReport Signature() =>
        new(default, new byte[32], new byte[32], 0, new byte[33], "m", new NodeId(new ClusterId(1), 1), default);
}
