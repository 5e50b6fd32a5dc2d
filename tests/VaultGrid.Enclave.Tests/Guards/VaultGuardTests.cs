using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A vault whose files are not what they should be doesn't open, and one that could not write says nothing that rests on it.
/// </summary>
public sealed class VaultGuardTests
{
    [Fact]
    public void A_store_needs_its_directory_its_lock_and_a_whole_guard()
    {
        using var store = new TestStore(guarded: true);
        Refused.With(RefusalCode.StoreSealed, StoreDirectory.Take(store.KeyFile), "can't be made");
        Directory.CreateDirectory(Path.Combine(store.Root, "lock"));
        Refused.With(RefusalCode.StoreSealed, StoreDirectory.Take(store.Root), "the store in");
        File.WriteAllBytes(Path.Combine(store.Root, "guard"), "VGGUARD1"u8);
        Refused.With(RefusalCode.StoreTampered, store.TryStart(), "version guard");
    }

    [Fact]
    public void No_store_is_begun_without_a_key_to_seal_it()
    {
        using var store = new TestStore { Adapter = () => new SoftwareAdapter(new LostSecret()) };
        Refused.With(RefusalCode.StoreSealed, store.TryStart(), "it is lost");
        Refused.With(
            RefusalCode.StoreSealed,
            PassphraseSecret.Read(Path.Combine(store.Root, "none"), Argon2idCost.Default),
            "can't be read"
        );
        Assert.False(File.Exists(store.StoreFile));
    }

    [Theory, InlineData(1), InlineData(2)]
    public async Task A_retirement_is_not_answered_while_the_store_still_has_the_D_key(int nodes)
    {
        using var cluster = await FormedAsync(nodes);
        var vault = VaultOf(cluster);
        using var failing = Failing(vault, () => vault.State.Phase == EnclavePhase.Retired);
        cluster.Port(0).Carries = false;
        var retired = await cluster.Nodes[0].TryAsync(cluster.Grid.Approved(cluster.Grid.Retire(1, vault.State.Identity!.KeyHash)));
        Assert.Equal(RefusalCode.EnclaveFault, (nodes == 1 ? retired.Refusal : Hear(vault).Refusal)?.Code);
        Assert.NotNull(vault.State.Identity!.Handle);
    }

    [Fact]
    public async Task A_start_whose_news_can_not_be_written_is_not_complete_however_often_witnesses_speak()
    {
        using var cluster = await FormedAsync(2);
        var vault = Restarted(cluster);
        await cluster.Nodes[0].AskAsync(News(cluster));
        using (Failing(vault, () => true))
            Refused.With(RefusalCode.EnclaveFault, Hear(vault));
        Refused.With(RefusalCode.EnclaveFault, Hear(vault));
        Assert.Equal(EnclavePhase.Held, vault.State.Phase);
    }

    [Fact]
    public async Task An_enclave_stops_where_a_copy_of_it_has_gone_further()
    {
        using var cluster = await FormedAsync(2);
        cluster.Port(0).Carries = false;
        Refused.With(RefusalCode.WitnessPending, await cluster.Nodes[0].TryAsync(News(cluster)));
        Refused.With(RefusalCode.EnclaveFault, Hear(VaultOf(cluster), ahead: 1));
        Refused.With(RefusalCode.EnclaveFault, await cluster.Nodes[0].TryAsync(new StatusCall()));
    }

    [Fact]
    public async Task A_restoration_that_can_not_be_written_past_what_was_lost_asks_nobody()
    {
        using var cluster = await FormedAsync(2);
        var vault = await RestoringAsync(cluster);
        using (Failing(vault, () => true))
            Refused.With(RefusalCode.EnclaveFault, Hear(vault, ahead: 1));
    }

    [Fact]
    public async Task News_are_not_taken_while_a_restoration_that_lacks_them_waits()
    {
        using var cluster = await FormedAsync(2);
        var vault = await RestoringAsync(cluster);
        await cluster.Nodes[0].RefusesAsync(RefusalCode.WitnessPending, News(cluster));
        cluster.Port(0).Carries = true;
        await cluster.Nodes[0].AskAsync(News(cluster));
        Assert.Equal((EnclavePhase.Member, 2ul), (vault.State.Phase, vault.State.Authorities!.ListOf(cluster.Grid.AdminCa.Parsed)!.Number));
    }

    private static async Task<WitnessCluster> FormedAsync(int nodes)
    {
        var cluster = new WitnessCluster(nodes);
        await cluster.FormAsync();
        return cluster;
    }

    private static async Task<SealedVault> RestoringAsync(WitnessCluster cluster)
    {
        var vault = Restarted(cluster);
        Assert.Null(Hear(vault, ahead: 1).Value.Request);
        cluster.Port(0).Carries = false;
        Refused.With(
            RefusalCode.WitnessPending,
            await cluster.Nodes[0].TryAsync(cluster.Grid.Approved(cluster.Grid.Restore(1, vault.State.VersionedPart)))
        );
        return vault;
    }

    private static SealedVault Restarted(WitnessCluster cluster)
    {
        cluster.Stop(0);
        Assert.Null(cluster.Start(0));
        return VaultOf(cluster);
    }

    private static SealedVault VaultOf(WitnessCluster cluster) => new CorePort(cluster.Core(0)).Services.Vault;

    private static AddAuthoritiesCall News(WitnessCluster cluster) =>
        new(new AuthorityBundle([], [cluster.Grid.AdminCa.List(2, cluster.Grid.Start)]).ToBytes());

    // The other node has recorded what waits, or a later version.
    private static Outcome<WitnessNeed> Hear(SealedVault vault, ulong ahead = 0)
    {
        var waiting = CorePort.Field<WaitingVersion?>(vault, "_step") ?? CorePort.Field<WaitingVersion>(vault, "_start");
        var said = new WitnessStatement(
            NodeId.Parse("1/2"),
            vault.State.Identity!.KeyHash,
            waiting.Next.Version + ahead,
            waiting.Next.VersionedPart,
            waiting.Nonce
        );
        return vault.TakeWitnesses([said], new CallContext(EnclaveCallKind.Witnesses, vault));
    }

    private static Moment Failing(SealedVault vault, Func<bool> when) =>
        Moment.Of(CorePort.Field<StoreFiles>(vault, "_files"), "<probe>P", (SaveStep _) =>
        {
            if (when())
                throw new IOException("the disk is full");
        });

    private sealed class LostSecret : ISealingSecret
    {
        public byte[] NewParameters() => [1];

        public Outcome<SecretBytes> Key(ReadOnlySpan<byte> parameters) => new Refusal(RefusalCode.StoreSealed, "it is lost");

        public void Dispose() { }
    }
}
