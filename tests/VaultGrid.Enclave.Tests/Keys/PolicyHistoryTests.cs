using System.Diagnostics;

namespace VaultGrid.Enclave.Tests;

/// <summary>A key's policy changes for ever at a constant cost, and nodes that were away or are new still follow it.</summary>
[Long]
public sealed class PolicyHistoryTests : IAsyncLifetime
{
    private readonly ThresholdGrid _grid = new(clusters: 1, nodesPerCluster: 3);
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    private TestNode One => _grid["1/1"];

    private TestNode Away => _grid["1/2"];

    private TestNode Joiner => _grid["1/3"];

    public async ValueTask InitializeAsync()
    {
        await _grid.StartAsync();
        (_key, _policy) = await One.CreateKeyAsync();
        await Away.CopyKeyAsync(One);
    }

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    [Fact]
    public async Task Last_change_of_an_address_book_costs_what_an_early_one_did()
    {
        // The hashes of dropped policies are all that grows, and only up to their limit; the rest is the length of signatures.
        const int Growth = (PolicyChain.DroppedLimit * Hash256.Length) + 256;
        var changes = Soak.IsOn ? 10_000 : 45;
        for (var i = 0; i < 4; i++)
            await ChangeAsync(_policy.NextWithBook());
        var early = await CostsAsync();

        for (var i = 4; i < changes; i++)
        {
            var started = Stopwatch.GetTimestamp();
            await ChangeAsync(_policy.NextWithBook());
            if (i % 1000 == 999 || i == 40)
                TestContext.Current.TestOutputHelper?.WriteLine($"change {i + 1}: {Stopwatch.GetElapsedTime(started)}");
        }

        var late = await CostsAsync();
        Assert.All(early, cost => Assert.InRange(late[cost.Key], cost.Value - 256, cost.Value + (cost.Key == "store" ? Growth : 256)));

        _grid.Restart("1/1");
        await Away.AskAsync(await LessonAsync(One));
        await Joiner.CopyKeyAsync(Away);
        Assert.All([One, Away, Joiner], node => Assert.Equal(_policy.Hash(), node.Inside.Key(_key).Policies.CurrentHash));
    }

    [Fact]
    public async Task Request_under_a_dropped_policy_is_superseded_after_a_restart()
    {
        var second = await ChangeAsync(_policy.NextWithBook());
        for (var i = 0; i < 5; i++)
            await ChangeAsync(_policy.NextWithBook());

        _grid.Restart("1/1");

        Assert.Null(One.Inside.Key(_key).Policies.Find(second.Hash()));
        await One.RefusesAsync(RefusalCode.PolicySuperseded, _grid.Grid.Approved(_grid.Grid.Sign(_key, second)));
    }

    [Fact]
    public async Task Store_keeps_the_older_format_until_a_policy_is_left_out()
    {
        for (var i = 0; i < 20; i++)
            await ChangeAsync(_policy.Next());
        Assert.Equal(StoreFormat.Sections, StoreFormat.For(One.Inside.State));

        for (var i = 0; i < 2; i++)
            await ChangeAsync(_policy.NextWithBook());
        Assert.Equal(StoreFormat.Gaps, StoreFormat.For(One.Inside.State));
    }

    [Fact]
    public async Task Node_that_was_away_follows_the_changes_of_the_quorum_between_gaps()
    {
        foreach (var quorum in (int[])[1, 2, 1])
        {
            for (var i = 0; i < 4; i++)
                await ChangeAsync(_policy.NextWithBook());
            await ChangeAsync(_policy.NextWithBook() with { Quorum = quorum });
        }

        for (var i = 0; i < 4; i++)
            await ChangeAsync(_policy.NextWithBook());
        var lesson = await LessonAsync(One);
        Assert.Equal(8, lesson.Records.Count);

        await Away.RefusesAsync(RefusalCode.StateStale, new LearnCall([.. lesson.Records.TakeLast(2)]), "another quorum");
        await Away.AskAsync(lesson);
        Assert.Equal(_policy.Hash(), Away.Inside.Key(_key).Policies.CurrentHash);
    }

    [Fact]
    public async Task Quorum_of_a_key_with_an_address_book_changes_without_limit()
    {
        for (var i = 0; i < 45; i++)
            await ChangeAsync(_policy.NextWithBook() with { Quorum = 1 + (i % 2) });

        var evidence = await One.AskAsync(new DescribeKeyCall(_key));
        Assert.InRange(evidence.Changes.Sum(PolicyHistory.SizeOf), 0, PolicyHistory.HandoverBytes + (2 * PolicyHistory.RecentBytes));
        Assert.Equal(_policy.Hash(), (await Joiner.CopyKeyAsync(One)).Policy);
    }

    [Fact]
    public async Task Earlier_records_never_take_a_node_back()
    {
        for (var i = 0; i < 3; i++)
            await ChangeAsync(_policy.NextWithBook());
        var earlier = await LessonAsync(One);
        for (var i = 0; i < 4; i++)
            await ChangeAsync(_policy.NextWithBook());
        await Away.AskAsync(await LessonAsync(One));

        await Away.AskAsync(earlier);

        Assert.Equal(_policy.Hash(), Away.Inside.Key(_key).Policies.CurrentHash);
    }

    [Fact]
    public async Task Gap_is_crossed_only_by_two_changes_that_the_quorum_approved()
    {
        for (var i = 0; i < 4; i++)
            await ChangeAsync(_policy.NextWithBook());
        var pair = (await LessonAsync(One)).Records;
        await ChangeAsync(_policy.NextWithBook());
        await ChangeAsync(_policy.NextWithBook());
        var later = (await LessonAsync(One)).Records;

        await Away.RefusesAsync(RefusalCode.StateConflict, new LearnCall([pair[1]]));
        await Away.RefusesAsync(RefusalCode.StateConflict, new LearnCall([pair[0], later[1]]));
        await Away.RefusesAsync(RefusalCode.ApprovalQuorum, new LearnCall([pair[0] with { Approvals = [pair[0].Approvals[0]] }, pair[1]]));
        await Away.RefusesAsync(RefusalCode.ApprovalQuorum, new LearnCall([pair[0], pair[1] with { Approvals = [pair[1].Approvals[0]] }]));
        await Away.RefusesAsync(RefusalCode.JoinMismatch, new LearnCall([pair[0], pair[1] with { Document = later[0].Document }]));
    }

    [Fact]
    public async Task Longer_line_of_policies_that_is_older_replaces_nothing()
    {
        var first = _policy;
        for (var i = 0; i < 5; i++)
            await ChangeAsync(_policy.NextWithBook());
        _grid.Time.Advance(TimeSpan.FromSeconds(5));
        await Away.AskAsync(Change(first, first.Next()));

        await Away.RefusesAsync(RefusalCode.StateConflict, await LessonAsync(One), "is older than");
    }

    [Fact]
    public async Task History_whose_records_are_not_in_order_of_time_is_copied_and_learned()
    {
        var (first, handover) = (_policy, _policy.NextWithBook() with { Quorum = 1 });
        var late = Change(first, handover);
        await Joiner.CopyKeyAsync(One);
        await ChangeAsync(handover);
        var lessons = new List<LearnCall>();
        for (var i = 0; i < 4; i++)
        {
            await ChangeAsync(_policy.NextWithBook());
            lessons.Add(await LessonAsync(One));
        }

        // A node that carries a change out late has a record of it that is younger than those of the changes that follow.
        _grid.Time.Advance(TimeSpan.FromSeconds(5));
        await Away.AskAsync(late);
        foreach (var lesson in lessons)
            await Away.AskAsync(lesson);
        Assert.True(Away.Inside.Key(_key).Policies.HasGaps);

        var release = await Away.AskAsync(new ReleaseCall(await Joiner.AskAsync(new JoinCall(_policy.KeyId))));
        Assert.Equal(_policy.Hash(), (await Joiner.AskAsync(new AcceptCall(release))).Policy);
    }

    [Fact]
    public async Task Dismissed_quorum_gets_no_policy_onto_a_node_that_knows_of_the_dismissal()
    {
        await Away.AskAsync(Change(_policy, _policy.Next() with { Quorum = 3 }));
        _grid.Time.Advance(TimeSpan.FromSeconds(5));
        for (var i = 0; i < 5; i++)
            await ChangeAsync(_policy.NextWithBook());

        await Away.RefusesAsync(RefusalCode.StateStale, await LessonAsync(One), "another quorum");
        await Away.RefusesAsync(RefusalCode.StateStale, new AcceptCall(await ReleaseAsync(Away)), "another quorum");
    }

    [Fact]
    public async Task Phones_count_over_gaps_until_they_are_removed_or_their_person_is_revoked()
    {
        TestPhone[] phones = [new(_grid.Grid.Admins[0]), new(_grid.Grid.Admins[1])];
        var first = _policy.Hash();
        await ChangeAsync(_policy.Next().WithOwnPasskeys(phones.Select(phone => phone.Passkey)));
        for (var i = 0; i < 5; i++)
            await ChangeByPhoneAsync(_policy.NextWithBook());
        await ChangeByPhoneAsync(_policy.Next().WithOwnPasskeys([phones[0].Passkey]));

        _grid.Restart("1/1");
        await Away.AskAsync(await LessonAsync(One));
        await Joiner.CopyKeyAsync(Away);

        var key = Joiner.Inside.Key(_key);
        Assert.True(key.Policies.HasGaps);
        Assert.Equal(_policy.Hash(), key.Policies.CurrentHash);
        Assert.True(PolicyLine.MayLeadOn(key.Evidence, first, new()));
        await Joiner.RefusesAsync(RefusalCode.ApprovalInvalid, ByPhone(_grid.Grid.Sign(_key, _policy), null));

        var (people, now) = (_grid.Grid, _grid.Time.GetUtcNow());
        await Joiner.AskAsync(new AddAuthoritiesCall(people.Bundle(people.AdminCa.List(2, now, (people.Admins[0].Serial, now)))));
        await Joiner.RefusesAsync(RefusalCode.CertificateRevoked, ByPhone(people.Sign(_key, _policy), null));

        PerformCall ByPhone(Request request, byte[]? document)
        {
            var written = RequestDocument.Of(request);
            return new PerformCall(written.Utf8, [.. phones.Select(phone => phone.Approve(written))], document);
        }

        async Task ChangeByPhoneAsync(KeyPolicy next)
        {
            await One.AskAsync(ByPhone(_grid.Grid.ChangePolicy(_key, _policy, next), next.ToUtf8()));
            _policy = next;
        }
    }

    [Fact]
    public void Dropped_policies_of_a_key_that_the_store_lacks_are_refused()
    {
        var key = One.Inside.Key(_key);
        var section = DroppedPolicies.Write(KeyRing.Empty.With(key.With(key.Evidence, key.Policies.WithDropped([_key]))));

        Assert.Equal([.. "VaultGrid/v1/dropped-policies\0"u8, 0, 0, 0, 1, .. _key.AsSpan(), 0, 0, 0, 1, .. _key.AsSpan()], section);
        Refused.With(RefusalCode.StoreTampered, DroppedPolicies.Read(section, KeyRing.Empty));
    }

    private PerformCall Change(KeyPolicy from, KeyPolicy to) => _grid.Grid.Approved(_grid.Grid.ChangePolicy(_key, from, to), to.ToUtf8());

    private async Task<KeyPolicy> ChangeAsync(KeyPolicy next)
    {
        await One.AskAsync(Change(_policy, next));
        return _policy = next;
    }

    private async Task<LearnCall> LessonAsync(TestNode teacher) => new((await teacher.AskAsync(new DescribeKeyCall(_key))).Changes);

    private async Task<SignedStatement> ReleaseAsync(TestNode joiner) =>
        await One.AskAsync(new ReleaseCall(await joiner.AskAsync(new JoinCall(_policy.KeyId))));

    private async Task<Dictionary<string, long>> CostsAsync()
    {
        var grid = _grid.Grid;
        var request = new BackupKeyRequest
        {
            Key = _key,
            Replaces = _policy.Hash(),
            Id = grid.NextId(),
            Cluster = One.Id.Cluster,
            Policy = grid.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = grid.In(TimeSpan.FromHours(1)),
            Purpose = "for the safe",
        };
        var administrators = AdministratorList.Write([.. grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))]);
        var backup = Assert.IsType<Performed.KeyBackedUp>(await One.AskAsync(grid.Approved(request, administrators))).Backup;
        return new()
        {
            ["store"] = new FileInfo(_grid.Store("1/1").StoreFile).Length,
            ["records"] = (await One.AskAsync(new RecordsFromCall(0))).Records.Sum(PolicyHistory.SizeOf),
            ["copy"] = (await ReleaseAsync(Joiner)).Statement.Length,
            ["backup"] = backup.Statement.Length,
        };
    }
}
