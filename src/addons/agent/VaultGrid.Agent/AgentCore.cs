using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Agent;

/// <summary>
/// The base of all front ends: one client's keys and requests. It uses keys only through <see cref="IKey"/>, which verifies what the grid
/// answers. Safe from any thread.
/// </summary>
public sealed class AgentCore : IAsyncDisposable
{
    private readonly FileStream _stateLock;

    /// <summary>Takes the state directory, and begins to list a grid's keys. The grid may be down.</summary>
    /// <exception cref="AgentStartException">Another agent uses the state directory, or that is damaged.</exception>
    public AgentCore(
        IVaultGrid grid,
        TlsIdentity identity,
        KnownAuthorities authorities,
        GridPins? pins,
        AgentSettings settings,
        TimeProvider time,
        Action<string> log
    )
        : this(new KeyDirectory(grid, identity, authorities, time, pins).WithSharedKeys(), grid, identity, settings, time, log) { }

    /// <summary>The same for keys that need no grid, and have no approvers.</summary>
    public AgentCore(KeyDirectory keys, AgentSettings settings, TimeProvider time, Action<string> log)
        : this(keys, null, null, settings, time, log) { }

    private AgentCore(
        KeyDirectory directory,
        IVaultGrid? grid,
        TlsIdentity? identity,
        AgentSettings settings,
        TimeProvider time,
        Action<string> log
    )
    {
        (Grid, Identity, Verifier, StateDirectory, Time, Log) = (grid, identity, directory.Verifier, settings.StateDirectory, time, log);
        _stateLock = LockState(StateDirectory);
        var requests = Path.Combine(StateDirectory, "requests");
        try
        {
            Memory = new KeyMemory(Path.Combine(StateDirectory, "pairs.json"), wasUsed: Directory.Exists(requests));
            Requests = new AttendedRequests(grid, new RequestStore(requests, settings.RequestLimit, time, log), Client?.Uri ?? "", log);
        }
        catch
        {
            _stateLock.Dispose();
            throw;
        }

        Waits = new ApprovalWaits(grid, settings.Wait, time);
        Keys = new KeyCatalogue(directory, Memory, settings, time, log);
    }

    /// <summary>The grid; null for keys that need none.</summary>
    public IVaultGrid? Grid { get; }

    /// <summary>Verifies the grid's other answers; null without pins.</summary>
    public GridVerifier? Verifier { get; }

    /// <summary>The grid's client; null without a grid.</summary>
    public CertificateIdentity? Client => Identity?.Certificate.Identity;

    public TimeProvider Time { get; }

    public string StateDirectory { get; }

    /// <summary>Writes one line to the log. Never give it a credential, a plaintext or a message to be signed.</summary>
    public Action<string> Log { get; }

    public KeyCatalogue Keys { get; }

    public AttendedRequests Requests { get; }

    public ApprovalWaits Waits { get; }

    internal KeyMemory Memory { get; }

    internal TlsIdentity? Identity { get; }

    /// <summary>
    /// Signs by the client's own call if the key permits it. Otherwise the call files a request and waits as long as it may, and the same
    /// call resumes it.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="input">The data to sign.</param>
    /// <param name="purpose">One line for the approvers.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<SignResult>> SignAsync(AgentKey key, SignInput input, string purpose, CancellationToken cancellationToken)
    {
        var hasApprovers = key.Description.Policy is not null;
        Refusal? ownCall = null;
        if (key.OwnCalls.HasFlag(KeyOperations.Sign) || !hasApprovers)
        {
            var outcome = await SignByOwnCallAsync(key, input, cancellationToken);
            ownCall = outcome.Refusal;
            if (ownCall is null || !hasApprovers || !AttendedRequests.MayHelp(ownCall))
                return outcome;
        }

        var call = FiledRequest.Write(new WireWriter(), input).ToArray();
        var attended = await SignAttendedAsync(key, call, input, purpose, cancellationToken);

        // Where approvers can't help either, the enclave's reason says more.
        return attended.Refusal?.Code == RefusalCode.PolicyRules && ownCall is not null ? ownCall : attended;
    }

    /// <summary>Signs by an own call, and logs its warnings: the front ends' protocols have no place for them.</summary>
    public async Task<Outcome<SignResult>> SignByOwnCallAsync(AgentKey key, SignInput input, CancellationToken cancellationToken)
    {
        var outcome = await key.Handle.SignAsync(input, Authorisation.OwnCall, cancellationToken);
        if (outcome.Is(out var result, out _) && result is SignResult.Signed { Warnings: [_, ..] warnings })
            Log($"warning: '{key.Name}' has signed without approvals: {string.Join("; ", warnings)}");
        return outcome;
    }

    /// <summary>
    /// Decrypts with a pair. Agents without <see cref="KeyMemory"/> gave a Domain's first id to each of its RSA keys in turn, so what was
    /// encrypted under that id may need any of them.
    /// </summary>
    public async Task<Outcome<SecretBytes>> DecryptAsync(AgentKey key, ReadOnlyMemory<byte> ciphertext, CancellationToken cancellationToken)
    {
        var opened = await key.Handle.DecryptAsync(ciphertext, default, cancellationToken);
        if (key.Id != KeyIds.OfDomain(key.Description) || !(await Keys.ListAsync(cancellationToken)).Is(out var list, out _))
            return opened;
        foreach (var other in list.PairsOf(key).Where(pair => pair.Place != key.Place))
        {
            if (opened.Refusal?.Code == RefusalCode.InputMalformed)
                opened = await other.Handle.DecryptAsync(ciphertext, default, cancellationToken);
        }

        return opened;
    }

    /// <summary>Has <see cref="Requests"/> file or resume a call's request, and waits for it.</summary>
    internal Task<Outcome<SignResult>> SignAttendedAsync(
        AgentKey key,
        ReadOnlyMemory<byte> call,
        SignInput input,
        string purpose,
        CancellationToken cancellationToken
    ) =>
        Waits.RepeatAsync(
            () => Requests.SignAsync(Keys.Current(key), call, _ => Task.FromResult<Outcome<SignInput>>(input), purpose, cancellationToken),
            outcome =>
                outcome.Is(out var result, out var refusal)
                    ? new(result as SignResult.AwaitingApproval, IsPassing: false)
                    : new(null, refusal.Code.IsRetriable()),
            cancellationToken
        );

    public async ValueTask DisposeAsync()
    {
        await Keys.DisposeAsync();
        Waits.Dispose();
        await _stateLock.DisposeAsync();
    }

    private static FileStream LockState(string directory)
    {
        DurableFile.CreateDirectory(directory);
        try
        {
            return DurableFile.Lock(Path.Combine(directory, "lock"));
        }
        catch (IOException fault)
        {
            throw new AgentStartException(
                $"can't take the state directory {directory}: {fault.Message}",
                "if another agent runs, give this one a directory of its own with --state"
            );
        }
    }
}
