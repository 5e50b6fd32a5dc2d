using System.Security.Cryptography;
using VaultGrid.Enclave;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Simulation;

/// <summary>The product's enclave over a sealed store in a folder, without its process and socket.</summary>
internal sealed class SimulatedEnclave(World world, NodeId node, DirectoryInfo disk)
{
    private (SealedVault Vault, EnclaveCore Core)? _running;
    private TaskCompletionSource? _pause;
    private DateTimeOffset _wentAway;

    /// <summary>Tells the bytes of each call and its answer.</summary>
    public event Action<EnclaveCallKind, int>? Answered;

    /// <summary>It was killed without its last word.</summary>
    public event Action? Crashed;

    public NodeId Node => node;

    public bool HasWitnesses { get; init; } = true;

    public INonceWitness? Nonces { get; init; }

    /// <summary>Sees its keys after each call.</summary>
    public Action<VaultState>? Watcher { get; set; }

    public Liar? Liar { get; set; }

    /// <summary>Sees each of its answers, and says what the silo gets.</summary>
    public Func<EnclaveCallKind, ReadOnlyMemory<byte>, Outcome<ReadOnlyMemory<byte>>>? Intercept { get; set; }

    /// <summary>Replaces the node's statements of what it has counted against totals.</summary>
    public Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>>? ForgeCount { get; set; }

    /// <summary>How often this machine was brought a version that it couldn't verify.</summary>
    public int UnprovenVersions { get; private set; }

    public bool IsRunning => _running is not null;

    public bool IsUp => IsRunning && _pause is null;

    public bool IsMember => _running?.Vault.State.Phase == EnclavePhase.Member;

    /// <summary>Ends when it isn't paused.</summary>
    public Task Awake => _pause?.Task ?? Task.CompletedTask;

    private string KeyFile => Path.Combine(disk.FullName, "key");

    /// <summary>True if it is up, or went away only after that time.</summary>
    public bool WasUpAfter(DateTimeOffset time) => IsUp || _wentAway > time;

    public void Start()
    {
        if (IsRunning)
            return;
        var adapter = new SoftwareAdapter(KeyFileSecret.Read(KeyFile).Value);
        var store = StoreDirectory.Take(Path.Combine(disk.FullName, "store")).Value;
        var vault = SealedVault.Open(store, adapter, StoreLayout.Fresh, null, world.Clock, witnesses: HasWitnesses).Value;
        _running = (vault, new EnclaveCore(vault, adapter, world.Clock, Nonces));
    }

    /// <summary>kill -9.</summary>
    public void Kill()
    {
        if (IsRunning)
            Crashed?.Invoke();
        Close();
    }

    /// <summary>kill -TERM.</summary>
    public void Stop()
    {
        _running?.Core.Stop();
        Close();
    }

    /// <summary>What only a compromised enclave does: it goes on without its counts of totals.</summary>
    public void ForgetCounts()
    {
        _ = _running?.Vault.Change<Done>(state => new Step<Done>(state.With(TallyBook.None), default), null);
        Kill();
        Start();
    }

    /// <summary>Likewise: its device key signs any statement.</summary>
    public SignedStatement Sign(byte[] statement)
    {
        var state = _running!.Value.Vault.State;
        return new(statement, state.Certificate!.Der, state.Identity!.Key!.Sign(statement));
    }

    /// <summary>kill -STOP: calls wait, and act late.</summary>
    public void Pause()
    {
        NoteGoingAway();
        _pause ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    public void Resume()
    {
        _pause?.SetResult();
        _pause = null;
    }

    /// <summary>Kills it. The next start is a new machine under the old name.</summary>
    public void Wipe()
    {
        Kill();
        UnprovenVersions = 0;
        disk.Delete(recursive: true);
        disk.Create();
        File.WriteAllBytes(KeyFile, RandomNumberGenerator.GetBytes(32));
        File.SetUnixFileMode(KeyFile, UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    /// <summary>A lie: from now on it signs, and passes shares on, as if nothing were frozen.</summary>
    public void ForgetFreezes() => _running?.Vault.Change<Done>(state => new Step<Done>(state.With(FreezeBook.None), default), call: null);

    public DirectorySnapshot CopyDisk() => new(disk);

    public void PutBack(DirectorySnapshot copy)
    {
        Wipe();
        copy.WriteTo(disk);
    }

    public Outcome<ReadOnlyMemory<byte>> Answer(EnclaveCallKind kind, ReadOnlySpan<byte> body)
    {
        if (_running is not var (vault, core))
            return new Refusal(RefusalCode.EnclaveDetached, $"node {node} is down");
        var answer = core.Handle(kind, body);

        // The log's own thread would do it at a time that no seed decides.
        vault.Trail.Flush();
        Answered?.Invoke(kind, body.Length + (answer.Refusal is null ? answer.Value.Length : 0));
        Watcher?.Invoke(vault.State);
        if (kind == EnclaveCallKind.LearnVersion && answer.Refusal?.Code is RefusalCode.StateStale or RefusalCode.SessionMismatch)
            UnprovenVersions++;
        if (answer.Refusal?.Code == RefusalCode.EnclaveFault)
            world.Break(Promise.NoFault, $"node {node} fails in a {kind} call");
        if (ForgeCount is not null && kind == EnclaveCallKind.Count && answer.Is(out var count, out _))
            answer = ForgeCount(count);
        if (Intercept is not null && answer.Is(out var honest, out _))
            answer = Intercept(kind, honest);
        return Liar?.Change(kind, answer) ?? answer;
    }

    private void NoteGoingAway()
    {
        if (IsUp)
            _wentAway = world.Clock.GetUtcNow();
    }

    // The vault is closed first, so the core can write no last word.
    private void Close()
    {
        NoteGoingAway();
        _running?.Vault.Dispose();
        _running?.Core.Dispose();
        _running = null;
        Resume();
    }
}
