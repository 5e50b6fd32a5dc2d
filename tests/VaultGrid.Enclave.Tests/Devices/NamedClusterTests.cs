namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A hostile silo with the Cluster CA's key, against copies and records. The cluster has two nodes, a key at the first, and a membership
/// record of version 1 in its past.
/// </summary>
[Long]
public sealed class NamedClusterTests : IAsyncLifetime
{
    private static readonly KeyId Treasury = KeyId.Parse("treasury");

    private readonly ThresholdGrid _enclaves = new(clusters: 1, nodesPerCluster: 2);
    private readonly List<TestStore> _stores = [];
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    private TestGrid Grid => _enclaves.Grid;

    private TestNode One => _enclaves["1/1"];

    private TestNode Two => _enclaves["1/2"];

    private MembershipRecord InForce => One.Inside.State.Membership!;

    public async ValueTask InitializeAsync()
    {
        await _enclaves.StartAsync();
        (_key, _policy) = await One.CreateKeyAsync();
    }

    public ValueTask DisposeAsync()
    {
        _stores.ForEach(store => store.Dispose());
        return _enclaves.DisposeAsync();
    }

    [Fact]
    public async Task A_certified_stranger_gets_a_copy_only_until_the_cluster_is_pinned()
    {
        var stranger = Grid.Stranger("1/2");
        JoinStatement Now(JoinStatement join) => join with { Session = stranger.Session(Grid.Now) };
        await One.AskAsync(new ReleaseCall(stranger.Join(Treasury, Now)));

        var record = await Pinning.PinAsync(One, Two);

        var join = stranger.Join(Treasury, join => Now(join) with { Membership = record.Hash() });
        await One.RefusesAsync(RefusalCode.NodeNotMember, new ReleaseCall(join), "names another device key for node 1/2");
        Assert.Equal(_key, (await Two.CopyKeyAsync(One)).Key);
    }

    [Fact]
    public async Task A_certified_stranger_feeds_no_key_to_a_named_node()
    {
        var stranger = await AtVersion1Async("1/1");
        await stranger.CreateKeyAsync();
        var record = await Pinning.PinAsync(One, Two);
        var join = await Two.AskAsync(new JoinCall(Treasury));

        var claimed = await Pinning.RecordAsync(stranger.Inside.State.Membership, stranger, Two);
        using var lying = stranger.Inside.Showing(state => state.Under(claimed) with { MembershipHash = record.Hash() });
        var release = await stranger.AskAsync(new ReleaseCall(join));

        await Two.RefusesAsync(RefusalCode.NodeNotMember, new AcceptCall(release));
    }

    [Fact]
    public async Task A_named_node_that_is_held_at_version_1_neither_gets_a_key_nor_gives_one()
    {
        await Two.CreateKeyAsync("fed");
        await One.AskAsync(Grid.Change(await Pinning.RecordAsync(InForce, One, Two)));

        await One.RefusesAsync(RefusalCode.StateStale, new ReleaseCall(await Two.AskAsync(new JoinCall(Treasury))));
        await Two.RefusesAsync(RefusalCode.StateStale, new ReleaseCall(await One.AskAsync(new JoinCall(KeyId.Parse("fed")))));
    }

    [Fact]
    public async Task A_named_node_that_is_held_at_an_older_version_2_gets_no_key()
    {
        var third = await CertifiedAsync("1/3");
        await One.AskAsync(Grid.Change(await Pinning.RecordAsync(InForce, One, Two, third)));
        await Two.LearnFromAsync(One);
        await One.AskAsync(Grid.Change(await Pinning.RecordAsync(InForce, One, Two)));

        await One.RefusesAsync(RefusalCode.StateStale, new ReleaseCall(await Two.AskAsync(new JoinCall(Treasury))));
        await Two.LearnFromAsync(One);
        await Two.CopyKeyAsync(One);
    }

    [Fact]
    public async Task A_replacement_gets_keys_once_a_record_names_it_and_the_old_device_gets_none()
    {
        await Pinning.PinAsync(One, Two);
        var fresh = await CertifiedAsync("1/2");
        await fresh.LearnFromAsync(One);
        Assert.Equal(EnclavePhase.Certified, (await fresh.StatusAsync()).Phase);

        await One.AskAsync(Grid.Change(await Pinning.RecordAsync(InForce, One, fresh)));
        await fresh.LearnFromAsync(One);

        await fresh.CopyKeyAsync(One);
        await One.RefusesAsync(RefusalCode.NodeNotMember, new ReleaseCall(await Two.AskAsync(new JoinCall(Treasury))));
        await Two.LearnFromAsync(One);
        await Two.RefusesAsync(RefusalCode.NodeNotMember, new JoinCall(Treasury));
    }

    [Fact]
    public async Task An_enclave_that_requires_its_name_is_no_member_under_a_replayed_version_1()
    {
        var fresh = await CertifiedAsync("1/2", DeviceNaming.None with { IsRequired = true });
        await fresh.LearnFromAsync(One);

        await fresh.RefusesAsync(RefusalCode.PhaseRefused, new JoinCall(Treasury));
        await fresh.RefusesAsync(RefusalCode.PhaseRefused, new WrapKeyCall(Treasury));
        await fresh.RefusesAsync(RefusalCode.PhaseRefused, new CeremonyStatusCall(default));
        await Pinning.PinAsync(One, fresh);
        await fresh.CopyKeyAsync(One);
    }

    [Fact]
    public async Task Requiring_a_name_leaves_a_member_of_version_1_in_service()
    {
        _enclaves.Store("1/2").Naming = DeviceNaming.None with { IsRequired = true };
        _enclaves.Restart("1/2");

        Assert.Equal(_key, (await Two.CopyKeyAsync(One)).Key);
    }

    [Fact]
    public async Task A_node_that_was_fed_a_key_under_a_replayed_version_1_never_becomes_a_member()
    {
        var (fresh, stranger) = (await AtVersion1Async("1/2"), await AtVersion1Async("1/1"));
        await stranger.CreateKeyAsync();
        await fresh.CopyKeyAsync(stranger);

        await Pinning.PinAsync(One, Two);
        await One.AskAsync(Grid.Change(await Pinning.RecordAsync(InForce, One, fresh)));

        await fresh.RefusesAsync(RefusalCode.StateConflict, new LearnCall(await One.AskAsync(new RecordsCall())), "took keys before");
    }

    [Fact]
    public async Task A_pinned_cluster_takes_no_record_of_version_1()
    {
        var record = await Pinning.PinAsync(One, Two);

        await One.RefusesAsync(RefusalCode.StateConflict, Grid.Change(TestGrid.Membership([1, 2], record)), "must name device keys");
    }

    [Theory]
    [InlineData("membership")]
    [InlineData("administrators")]
    [InlineData("policy")]
    [InlineData("deletion")]
    public async Task A_record_is_learned_from_a_named_witness_and_not_from_a_stranger(string kind)
    {
        await Pinning.PinAsync(One, Two);
        await Two.CopyKeyAsync(One);
        var (admins, policy) = (TestGrid.Policy(KeyId.Provisioning, 3, Grid.Admins, Grid.AdminPolicy), Grid.KeyPolicy(after: _policy));
        var record = await One.RecordOfAsync(
            kind switch
            {
                "membership" => Grid.Change(await Pinning.RecordAsync(InForce, One, Two)),
                "administrators" => Grid.Approved(Grid.ChangeAdmins(Grid.AdminPolicy, admins), admins.ToUtf8()),
                "policy" => Grid.Approved(Grid.ChangePolicy(_key, _policy, policy), policy.ToUtf8()),
                _ => Grid.Approved(Grid.DeleteKey(_key, _policy)),
            }
        );
        var forged = Grid.Stranger("1/1").Witnesses(new PerformCall(record.Request, record.Approvals, record.Document), record.Time);
        var before = (await Two.StatusAsync()).StoreVersion;

        await Two.RefusesAsync(RefusalCode.NodeNotMember, new LearnCall([forged]));
        await Two.AskAsync(new LearnCall([record]));
        Assert.Equal(before + 1, (await Two.StatusAsync()).StoreVersion);
    }

    [Fact]
    public async Task A_new_node_takes_keys_and_records_that_a_device_made_which_was_gone_before_the_pinning()
    {
        var (old, oldPolicy) = await One.CreateKeyAsync("old");
        await One.AskAsync(Grid.Approved(Grid.DeleteKey(old, oldPolicy)));
        var policy = Grid.KeyPolicy(after: _policy);
        await One.AskAsync(Grid.Approved(Grid.ChangePolicy(_key, _policy, policy), policy.ToUtf8()));
        await Two.LearnFromAsync(One);
        await Two.CopyKeyAsync(One);
        var fresh = await CertifiedAsync("1/1");
        await Two.AskAsync(Grid.Change(await Pinning.RecordAsync(InForce, fresh, Two)));

        await fresh.LearnFromAsync(Two);

        Assert.Equal(policy.Hash(), (await fresh.CopyKeyAsync(Two)).Policy);
        Assert.True(fresh.Inside.State.IsTaken(KeyId.Parse("old")));
    }

    [Fact]
    public async Task A_node_without_the_key_takes_no_stranger_for_the_witness_of_a_deletion_after_the_pinning()
    {
        await Pinning.PinAsync(One, Two);
        _enclaves.Time.Advance(TimeSpan.FromHours(2));
        Grid.Now = _enclaves.Time.GetUtcNow();
        var abandoned = ForgedDeletion();

        await Two.RefusesAsync(RefusalCode.NodeNotMember, new LearnCall([abandoned]));
        Assert.Equal(_key, (await Two.CopyKeyAsync(One)).Key);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_new_node_takes_no_deletion_before_it_knows_the_named_devices(bool isAtVersion1)
    {
        var fresh = await CertifiedAsync("1/2", DeviceNaming.None with { IsRequired = true });
        if (isAtVersion1)
            await fresh.LearnFromAsync(One);

        await fresh.AskAsync(new LearnCall([ForgedDeletion()]));

        await One.AskAsync(Grid.Change(await Pinning.RecordAsync(InForce, One, fresh)));
        await fresh.LearnFromAsync(One);
        Assert.Equal(_key, (await fresh.CopyKeyAsync(One)).Key);
    }

    [Fact]
    public async Task An_unnamed_enclave_makes_no_record_that_the_others_would_refuse()
    {
        await Pinning.PinAsync(One, Two);
        var unnamed = await CertifiedAsync("1/2");
        await unnamed.LearnFromAsync(One);
        var admins = TestGrid.Policy(KeyId.Provisioning, 3, Grid.Admins, Grid.AdminPolicy);

        await unnamed.RefusesAsync(RefusalCode.NodeNotMember, Grid.Change(await Pinning.RecordAsync(InForce, One, Two)));
        await unnamed.RefusesAsync(RefusalCode.NodeNotMember, Grid.Approved(Grid.ChangeAdmins(Grid.AdminPolicy, admins), admins.ToUtf8()));
    }

    [Fact]
    public async Task The_store_keeps_its_format_until_it_is_pinned_and_its_devices_after_a_restart()
    {
        uint Format() => StoreHeader.Read(File.ReadAllBytes(_enclaves.Store("1/1").StoreFile), out _).Value.Format;
        Assert.Equal(StoreFormat.Sections, Format());

        await Pinning.PinAsync(One, Two);
        await One.AskAsync(Grid.Change(await Pinning.RecordAsync(InForce, One)));
        _enclaves.Restart("1/1");

        Assert.Equal(6u, Format());
        Assert.True(One.Inside.State.Devices.Contains(Two.Inside.State.Self));
    }

    [Fact]
    public async Task The_device_key_is_shown_at_provisioning_and_at_each_start()
    {
        List<Hash256> shown = [];
        var node = await CertifiedAsync("1/3", DeviceNaming.None with { Show = device => shown.Add(device.KeyHash) });
        var key = (await node.StatusAsync()).DeviceKey;
        Assert.Equal([key], shown);

        _stores[^1].Stop();
        _stores[^1].Start(Grid, "1/3");

        Assert.Equal([key, key], shown);
    }

    [Fact]
    public void The_encoding_of_a_join_of_version_2_is_stable()
    {
        var record = Hash256.Sha256([2]);
        var first = new JoinStatement(NodeId.Parse("1/2"), Hash256.Sha256([1]), Treasury, Grid.Stranger("1/2").Session());
        byte[] frozen = [.. "VaultGrid/v2/join\0"u8, .. record.AsSpan(), .. first.ToBytes()["VaultGrid/v1/join\0".Length..]];

        Assert.Equal(frozen, (first with { Membership = record }).ToBytes());
        Assert.Equal(record, JoinStatement.Parse(frozen).Value.Membership);
        Assert.Null(JoinStatement.Parse(first.ToBytes()).Value.Membership);
    }

    // Administrators approved it, and no node carried it out.
    private ApprovedRecord ForgedDeletion()
    {
        var approved = Grid.Approved(Grid.DeleteKey(_key, _policy));
        var birth = One.Inside.Key(_key).Evidence.Birth.Document;
        return Grid.Stranger("1/1").Witnesses(new PerformCall(approved.Request, approved.Approvals, birth), Grid.Now);
    }

    private async Task<TestNode> CertifiedAsync(string id, DeviceNaming? naming = null)
    {
        _stores.Add(new TestStore(_enclaves.Time) { Naming = naming });
        var node = _stores[^1].Start(Grid, id);
        await node.CertifyAsync();
        return node;
    }

    // Before the pinning: version 1 admits whoever has a certificate for a listed number.
    private async Task<TestNode> AtVersion1Async(string id)
    {
        var node = await CertifiedAsync(id);
        await node.LearnFromAsync(One);
        return node;
    }
}
