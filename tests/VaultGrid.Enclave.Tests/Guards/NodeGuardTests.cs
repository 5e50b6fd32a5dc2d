using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>What a single enclave is asked with one thing wrong: provisioning, a new key, being a witness.</summary>
public sealed class NodeGuardTests : IDisposable
{
    private readonly TestGrid _grid = new(DateTimeOffset.UtcNow.AddDays(-1));
    private readonly TestStore _store = new();

    public void Dispose() => _store.Dispose();

    [Fact]
    public async Task A_key_is_made_on_a_whole_request_under_a_free_name()
    {
        var node = await MemberAsync();
        var (_, policy) = await node.CreateKeyAsync();
        var again = _grid.Approved(_grid.CreateKey(policy), policy.ToUtf8());

        await node.RefusesAsync(RefusalCode.RequestMalformed, again with { Request = again.Request[..^1] });
        await node.RefusesAsync(RefusalCode.KeyExists, again);
    }

    [Fact]
    public async Task A_key_that_was_asked_of_a_held_enclave_is_not_made_when_it_is_let_go_meanwhile()
    {
        var (node, policy) = (await MemberAsync(), _grid.KeyPolicy());
        var create = _grid.Approved(_grid.CreateKey(policy), policy.ToUtf8());
        Task<Outcome<Performed>>? created = null;
        var creating = new Thread(() => created = node.TryAsync(create));

        // Once before, so that nothing but the vault's gate makes the thread wait.
        using (node.Inside.Showing(state => state with { IsHeld = true }))
            await node.RefusesAsync(RefusalCode.PhaseRefused, create);

        lock (CorePort.Field<Lock>(node.Inside.Services.Vault, "_gate"))
        {
            using var held = node.Inside.Showing(state => state with { IsHeld = true });
            Moment.RunUntilItWaits(creating);
        }

        creating.Join();
        Refused.With(RefusalCode.PhaseRefused, await created!);
    }

    [Fact]
    public async Task The_phase_is_asked_again_before_a_step()
    {
        var port = (await MemberAsync()).Inside;
        var call = port.Call(EnclaveCallKind.WrapKey);
        using (port.Showing(state => state with { StoredPhase = EnclavePhase.Retired }))
            Refused.With(RefusalCode.PhaseRefused, call.Exclusive<Done>(_ => default(Done)));
    }

    [Fact]
    public async Task A_deletion_is_learned_with_a_whole_birth_record()
    {
        var node = await MemberAsync();
        var (key, policy) = await node.CreateKeyAsync();
        var (delete, birth) = (_grid.Approved(_grid.DeleteKey(key, policy)), node.Inside.Key(key).Birth.ToUtf8());

        await node.RefusesAsync(
            RefusalCode.InputMalformed,
            new LearnCall([node.Inside.Services.Maker.Make(delete, birth.AsMemory()[..^1], node.Inside.State)])
        );
    }

    [Fact]
    public async Task An_answer_fits_a_frame()
    {
        var calls = new CallTable();
        calls.Add(EnclaveCallKind.Ping, PingCall.Read, (_, _) =>
            (Outcome<ReadOnlyMemory<byte>>)new ReadOnlyMemory<byte>(new byte[EnclaveLimits.Frame])
        );
        var context = (await MemberAsync()).Inside.Call(EnclaveCallKind.Ping);

        Refused.With(RefusalCode.InputTooLarge, calls.Find(EnclaveCallKind.Ping)!([], context));
    }

    [Fact]
    public async Task A_device_key_that_cant_be_used_is_not_left_in_the_hardware()
    {
        using var adapter = new UnusableKeys(new SoftwareAdapter(KeyFileSecret.Read(_store.KeyFile).Value));
        using var store = new TestStore { Adapter = () => adapter };
        var node = store.Start(_grid);

        await node.RefusesAsync(RefusalCode.StoreSealed, node.Provisioning());
        Assert.Equal(0, adapter.Keys);
    }

    [Fact]
    public async Task A_witness_records_what_devices_of_its_cluster_ask_as_long_as_it_has_room()
    {
        var node = await MemberAsync();
        var asked = Asking("1/2", bytes => bytes);
        var full = Enumerable
            .Range(0, WitnessBook.Capacity)
            .Aggregate(WitnessBook.None, (book, i) => book.With(new(Hash256.Sha256(BitConverter.GetBytes(i)), 1, default)).Value);

        await node.RefusesAsync(
            RefusalCode.CertificateMalformed,
            new WitnessCall(asked.Request with { Certificate = asked.Request.Certificate[..^1] })
        );
        await node.RefusesAsync(RefusalCode.InputMalformed, Asking("1/2", bytes => bytes[..^1]));
        await node.RefusesAsync(RefusalCode.NodeForeign, Asking("2/2", bytes => bytes), "another cluster");
        using (node.Inside.Showing(state => state.With(full)))
            await node.RefusesAsync(RefusalCode.InputTooLarge, asked);
        Assert.True(node.Inside.State.Witnessed.IsEmpty);

        await node.AskAsync(asked);
        Refused.With(RefusalCode.StoreTampered, WitnessBook.Parse([.. node.Inside.State.Witnessed.ToBytes(), 0]));

        WitnessCall Asking(string id, Func<byte[], byte[]> change)
        {
            var of = NodeId.Parse(id);
            var device = new LyingDevice(_grid.Leaf(_grid.Clusters[(int)of.Cluster.Number - 1], CertificateIdentity.Device(of)));
            return new WitnessCall(device.Sign(change(new WitnessRequest(of, 1, HolderSite.Unknown, HolderSite.Unknown).ToBytes())));
        }
    }

    private async Task<TestNode> MemberAsync()
    {
        var node = _store.Start(_grid);
        await node.JoinClusterAsync(TestGrid.Membership([1, 2]));
        return node;
    }

    // Hardware that makes keys and then doesn't let them be used.
    private sealed class UnusableKeys(SoftwareAdapter inner) : IVaultAdapter
    {
        public int Keys { get; private set; }

        public string Kind => inner.Kind;

        public byte[] NewParameters() => inner.NewParameters();

        public Outcome<SecretBytes> SealingKey(ReadOnlySpan<byte> parameters) => inner.SealingKey(parameters);

        public SecretBytes CreateDeviceKey(DeviceKeyAlgorithm algorithm)
        {
            Keys++;
            return inner.CreateDeviceKey(algorithm);
        }

        public Outcome<IDeviceKey> OpenDeviceKey(DeviceKeyAlgorithm algorithm, SecretBytes handle) =>
            new Refusal(RefusalCode.StoreSealed, "the key can't be used");

        public void DestroyDeviceKey(DeviceKeyAlgorithm algorithm, SecretBytes handle) => Keys--;

        public void Dispose() => inner.Dispose();
    }
}
