using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Keys;
using VaultGrid.Grains.Safety;
using VaultGrid.Silo.Safety;

namespace VaultGrid.Grains.Tests.Safety;

/// <summary>What a key can lose, and which backups are enough, where no grid is needed.</summary>
public sealed class SafetyRuleTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(56);
    private static readonly Hash256 Policy = Hash256.Sha256("policy"u8);
    private static readonly BackupHistoryReport Made = new(default, [new("1/1", Now, default, 1) { Policy = 1 }], []);

    [Theory]
    [InlineData("3 3 3", 2, 5)]
    [InlineData("3 1 2", 2, 2)]
    [InlineData("3 0 2", 2, 1)]
    [InlineData("3 1", 2, 0)]
    [InlineData("3 0 0", 2, null)]
    public void Dealt_key_can_lose_what_its_weakest_clusters_allow(string copies, int needed, int? spare)
    {
        var members = copies
            .Split(' ')
            .SelectMany(
                (count, cluster) =>
                    Enumerable
                        .Range(1, 3)
                        .Select(node => new Holder(NodeId.Parse($"{cluster + 1}/{node}"), node <= count[0] - '0' ? null : Lack.Silent))
            );

        Assert.Equal(spare, HolderMargin.OfParts([.. members], needed).Spare);
    }

    [Fact]
    public void Replaced_holders_keep_a_key_from_being_missing_but_are_no_spare()
    {
        Holder[] holders =
        [
            new(NodeId.Parse("1/1"), null),
            new(NodeId.Parse("1/2"), Lack.Unrecorded),
            new(NodeId.Parse("1/3"), Lack.Unrecorded),
        ];

        Assert.Equal(0, HolderMargin.OfShares(holders, faulty: 1).Spare);
    }

    [Fact]
    public void Expired_certificates_call_for_their_renewal_and_not_for_a_restore()
    {
        Holder[] holders = [.. Enumerable.Range(1, 3).Select(node => new Holder(NodeId.Parse($"1/{node}"), Lack.Expired))];

        Assert.All([HolderMargin.OfShares(holders, faulty: 1), HolderMargin.OfCopies(holders)], margin =>
            Assert.Equal((0, "renew the nodes' certificates (docs/operate/routine.md)"), (margin.Spare, margin.Remedy))
        );
    }

    [Fact]
    public void Shares_of_different_versions_do_not_add_up() =>
        Assert.Equal(KeySafety.Untested, Cover(own: 3, Test("1/1", version: 1), Test("1/2", version: 2), Test("1/3", version: 1)).State);

    [Theory]
    [InlineData(365, KeySafety.Tested)]
    [InlineData(366, KeySafety.Overdue)]
    public void Backup_is_as_old_as_the_oldest_test_that_it_needs(int days, string state) =>
        Assert.Equal(state, Cover(own: 3, Test("1/4", 1, daysAgo: 900), Test("1/3", 1), Test("1/1", 1, days), Test("1/2", 1)).State);

    [Fact]
    public void Backup_is_not_tested_on_the_word_of_holders_of_which_one_may_lie() =>
        Assert.Equal(KeySafety.Untested, Cover(own: 3, Test("1/1", version: 1), Test("1/2", version: 1)).State);

    [Theory]
    [InlineData("1 2 3 4", 1, KeySafety.Tested)]
    [InlineData("1 2 9", 1, KeySafety.Outdated)]
    [InlineData("1 2 3 4 5", 2, KeySafety.Outdated)]
    public void Backup_is_outdated_once_a_device_has_left_or_f_has_risen(string devices, int faulty, string state)
    {
        static IEnumerable<ShareHolderReport> Holders(string devices) =>
            devices
                .Split(' ')
                .Select(
                    (device, place) =>
                        new ShareHolderReport(
                            NodeId.Parse($"1/{place + 1}"),
                            ShareReport.Held,
                            Hash256.Sha256([(byte)device[0]]),
                            false,
                            default
                        )
                );
        var then = Holders("1 2 3").ToList();
        var records = new BackupRecords(Made, [.. then.Select(holder => Test($"{holder.Node}", version: 1))])
        {
            Versions = [new(Hash256.Sha256([1]), 1, [.. then.Select(holder => holder.Node)], [.. then.Select(holder => holder.Device)])],
        };

        Assert.Equal(state, BackupCover.OfShares(records, new(Policy, faulty, [.. Holders(devices)]), own: 3, Now).State);
    }

    [Fact]
    public void Backup_that_an_older_silo_has_noted_is_outdated_by_the_keys_last_versions()
    {
        var shares = new SharesReport(Policy, Faulty: 1, []) { Outdated = [Hash256.Sha256([1])] };

        Assert.Equal(KeySafety.Outdated, BackupCover.OfShares(new(Made, [Test("1/1", version: 1)]), shares, own: 1, Now).State);
    }

    [Fact]
    public void Backups_of_shares_that_name_no_policy_are_not_enough() => Assert.Equal(KeySafety.Outdated, Cover(own: 3).State);

    [Fact]
    public void Site_with_too_few_holders_answers_for_its_own_and_says_so()
    {
        var cover = Cover(own: 1, Test("1/1", version: 1));

        Assert.Equal(KeySafety.Tested, cover.State);
        Assert.Contains("it takes 3 shares of one version from all sites", cover.Summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(4ul, 1, KeySafety.Tested)]
    [InlineData(5ul, 1, KeySafety.Outdated)]
    [InlineData(4ul, 2, KeySafety.Untested)]
    public void Test_that_an_earlier_silo_noted_counts_for_its_cluster_and_policy(ulong policy, int clusters, string state)
    {
        var records = new BackupRecords(new(default, [], [new("1", Now, default, Version: 4)]), []);
        ClusterId[] parts = [new(1), new(2)];

        Assert.Equal(state, BackupCover.OfClusters(records, Policy, policy, parts[..clusters], Now).State);
    }

    [Fact]
    public void Daily_backups_displace_no_test()
    {
        var daily = Enumerable.Range(2, 200).Select(version => Test("1/1", version) with { IsTested = false });

        var kept = daily.Prepend(Test("1/1", version: 1)).Aggregate(new BoundBackups(), (all, next) => all.With(next));

        Assert.Equal([Test("1/1", 201) with { IsTested = false }, Test("1/1", 1)], kept.All);
    }

    [Fact]
    public void Metrics_count_all_keys_name_those_that_are_worst_off_and_tell_their_age()
    {
        using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var meters = services.GetRequiredService<IMeterFactory>();
        var samples = new List<(string Gauge, object? Label, int Value)>();
        var age = 0d;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (gauge, to) =>
        {
            if (gauge.Meter.Scope == meters)
                to.EnableMeasurementEvents(gauge);
        };
        listener.SetMeasurementEventCallback<int>((gauge, value, labels, _) => samples.Add((gauge.Name, labels[0].Value, value)));
        listener.SetMeasurementEventCallback<double>((_, value, _, _) => age = value);
        listener.Start();

        var keys = Enumerable
            .Range(0, 5000)
            .Select(number => Key($"key-{number}", KeySafety.AtRisk))
            .Append(Key("last", KeySafety.Missing) with { Freezes = new([new FreezeReport(default, new(1), new(""), Now)]) });
        var time = new ManualTime(Now);
        var instruments = new SafetyInstruments(meters, time);
        time.Advance(TimeSpan.FromHours(1));
        instruments.OnReport(new([.. keys]));
        time.Advance(TimeSpan.FromMinutes(11));
        listener.RecordObservableInstruments();

        Assert.Equal(3 + (3 * SafetyInstruments.MaxNamedKeys), samples.Count);
        Assert.Contains(("vaultgrid.safety.keys", KeySafety.AtRisk, 5000), samples);
        Assert.Contains(("vaultgrid.safety.spare_holders", "last", -1), samples);
        Assert.Contains(("vaultgrid.safety.freezes", "last", 1), samples);
        Assert.Equal(660, age);
    }

    private static BoundBackup Test(string part, int version, int daysAgo = 0) =>
        new(part, Policy, Hash256.Sha256([(byte)version]), Now.AddDays(-daysAgo), IsTested: true);

    private static BackupCover Cover(int own, params BoundBackup[] bound) =>
        BackupCover.OfShares(new(Made, [.. bound]), new SharesReport(Policy, Faulty: 1, []), own, Now);

    private static KeySafety Key(string name, string state) =>
        new()
        {
            Key = default,
            KeyId = null,
            Name = name,
            Custody = "shared",
            Clusters = [],
            State = state,
            Spare = 0,
            Holders = [],
            Lacking = [],
            HoldersSummary = "",
            HoldersRemedy = null,
            Backup = KeySafety.None,
            BackupSummary = "",
            BackupRemedy = null,
        };
}
