using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Tests;

/// <content>Keys that nodes generate together.</content>
internal sealed partial class VaultSite
{
    /// <summary>Real time has room for a busy machine.</summary>
    public static TimeSpan Patience => TimeSpan.FromSeconds(LoopLease.World is null ? 120 : 40);

    /// <summary>A request that nodes generate a key, four of them where it isn't said which, and the key's first policy.</summary>
    public (GenerateKeyRequest Request, KeyPolicy Policy) GenerateShared(string name, KeyKind kind, params NodeId[] holders)
    {
        if (holders.Length == 0)
            holders = [.. Enclaves.Select(enclave => enclave.Node).Take(4)];
        var policy = TestGrid.Policy(KeyId.Parse(name), 2, Admins.Admins, null, "m", "m/0/*") with
        {
            Algorithms = [kind.Algorithm()!.Value],
        };
        return (Admins.Generate(policy, kind, holders), policy);
    }

    /// <summary>The device keys that these nodes have now.</summary>
    public async Task<NamedDevices> DevicesAsync(IEnumerable<NodeId> nodes)
    {
        var told = await Task.WhenAll(nodes.Select(node => Grid.GetNodeAsync(node, Cancellation)));
        return NamedDevices.Of(told.Select(node => node.Value.DeviceKey!.Value));
    }

    /// <summary>A request for a signature with such a key.</summary>
    public SignRequest SignShared(Hash256 key, KeyPolicy policy) =>
        Admins.Sign(key, policy, new SigningSubject.Message(policy.Algorithms[0], new byte[32], null), "m");

    /// <summary>A key of four holders that signs with Ed25519.</summary>
    public async Task<(Hash256 Key, KeyPolicy Policy)> MakeSharedAsync(string name, params NodeId[] holders)
    {
        var (request, policy) = GenerateShared(name, KeyKind.Ed25519, holders);
        return ((await DoAsync(request, policy.ToUtf8())).Key!.Value, policy);
    }

    /// <summary>Has a request carried out, and asks again where callers are told to.</summary>
    public async Task<RequestStatus> DoAsync(Request request, byte[]? document = null)
    {
        Outcome<RequestStatus> done = default;
        await Wait.UntilAsync(
            () =>
                $"{request.Purpose}: {done.Refusal}; ended enclaves: {string.Join(", ", Enclaves.Select(one => one.Ending).OfType<string>())}",
            async () => (done = await ExecuteAsync(request, document)).Refusal?.Code.IsRetriable() != true,
            Patience
        );
        return done.EnsureDone();
    }

    /// <summary>The version in force, as the grid knows it.</summary>
    public async Task<KeyVersion> VersionAsync(Hash256 key) =>
        EnclaveDocuments
            .Certified((await Grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetEvidenceAsync(Cancellation)).Value!.Certified.Span)
            .Value.Version;

    /// <summary>A request for new shares.</summary>
    public RefreshKeyRequest RefreshShared(KeyVersion current) => Admins.Refresh(current);

    /// <summary>A request for other holders.</summary>
    public ReshareKeyRequest ReshareShared(KeyVersion current, params NodeId[] holders) => Admins.Reshare(current, holders);

    /// <summary>A request to delete a key.</summary>
    public DeleteKeyRequest DeleteShared(Hash256 key, KeyPolicy policy, TimeSpan? life = null) =>
        new()
        {
            Key = key,
            Replaces = policy.Hash(),
            Id = Admins.NextId(),
            Cluster = Cluster,
            Policy = Admins.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = DateTimeOffset.FromUnixTimeSeconds((TestClock.Now + (life ?? TimeSpan.FromHours(1))).ToUnixTimeSeconds()),
            Purpose = "not needed any more",
        };

    /// <summary>Makes a node a new machine under its old name, certified and a member, and answers its old and new D keys.</summary>
    public async Task<(Hash256 Old, Hash256 Fresh)> ReplaceDeviceAsync(NodeId node)
    {
        var old = (await Grid.GetNodeAsync(node, Cancellation)).Value.DeviceKey!.Value;
        var enclave = Enclave(node.ToString());
        await enclave.StartEmptyAsync();
        await CertifyAsync(node);
        Assert.Null((await Grid.SynchroniseAsync(Cluster, Cancellation)).Refusal);
        return (old, (await Grid.GetNodeAsync(node, Cancellation)).Value.DeviceKey!.Value);
    }

    /// <summary>A request that a holder's fresh device takes the place of the lost one.</summary>
    public RepairShareRequest ReplaceShared(Hash256 key, NodeId node, (Hash256 Old, Hash256 Fresh) devices, TimeSpan? life = null) =>
        Admins.ReplaceHolder(key, node, devices.Old, devices.Fresh) with
        {
            Expires = DateTimeOffset.FromUnixTimeSeconds((TestClock.Now + (life ?? TimeSpan.FromHours(1))).ToUnixTimeSeconds()),
        };

    /// <summary>Asks an enclave itself.</summary>
    public Task<Outcome<T>> AskAsync<T>(NodeId node, EnclaveCall<T> call)
        where T : notnull => Grains.Enclave(node).AskAsync(call, Cancellation);

    /// <summary>Whether these enclaves begin a signature with their shares of a version, whatever the grid thinks of them.</summary>
    public async Task<bool> CanSignAsync(KeyVersion version, params NodeId[] signers)
    {
        var keys = new List<SignedStatement>();
        foreach (var signer in signers.OrderBy(node => (node.Cluster.Number, node.Index)))
        {
            if (!(await AskAsync(signer, new SessionKeyCall())).Is(out var statement, out _))
                return false;
            keys.Add(statement);
        }

        var session = Hash256.Sha256(RandomIds.Next().ToByteArray());
        var plan = new SessionPlan("frost", 1, session, version.Key, version.Number, SessionPurpose.Presign, default, keys);
        var answers = await Task.WhenAll(signers.Select(signer => AskAsync(signer, new OpenSessionCall(plan, default, []))));
        return answers.All(answer => answer.Is(out var opened, out _) && opened.Failure is null);
    }

    /// <summary>Waits for what the grid sees to by itself.</summary>
    public static Task UntilAsync(string what, Func<Task<bool>> isSo) => Wait.UntilAsync(what, isSo, Patience);
}
