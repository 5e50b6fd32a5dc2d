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
    private readonly TlsIdentity _identity;
    private readonly FileStream _stateLock;

    /// <summary>Takes the state directory, and begins to list keys. The grid may be down.</summary>
    /// <exception cref="AgentStartException">Another agent uses the state directory.</exception>
    public AgentCore(
        IVaultGrid grid,
        TlsIdentity identity,
        KnownAuthorities authorities,
        GridPins? pins,
        AgentSettings settings,
        TimeProvider time,
        Action<string> log
    )
    {
        (Grid, _identity, StateDirectory, Time, Log) = (grid, identity, settings.StateDirectory, time, log);
        _stateLock = LockState(StateDirectory);
        var directory = new KeyDirectory(grid, identity, authorities, time, pins).WithSharedKeys();
        Verifier = directory.Verifier;
        var store = new RequestStore(Path.Combine(StateDirectory, "requests"), settings.RequestLimit, time, log);
        Requests = new AttendedRequests(grid, store, Client.Identity.Uri, log);
        Keys = new KeyCatalogue(directory, settings, time, log);
    }

    public IVaultGrid Grid { get; }

    /// <summary>Verifies the grid's other answers; null without pins.</summary>
    public GridVerifier? Verifier { get; }

    /// <summary>The client's certificate; it changes when it is renewed.</summary>
    public RoleCertificate Client => _identity.Certificate;

    public TimeProvider Time { get; }

    public string StateDirectory { get; }

    /// <summary>Writes one line to the log. Never give it a credential, a plaintext or a message to be signed.</summary>
    public Action<string> Log { get; }

    public KeyCatalogue Keys { get; }

    public AttendedRequests Requests { get; }

    /// <summary>
    /// Signs by the client's own call if the key permits it. Otherwise the first call files a request, and the same call after its approval
    /// gets the signature.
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
            var outcome = await key.Handle.SignAsync(input, Authorisation.OwnCall, cancellationToken);
            ownCall = outcome.Refusal;
            if (ownCall is null || !hasApprovers || !AttendedRequests.MayHelp(ownCall))
                return outcome;
        }

        var call = FiledRequest.Write(new WireWriter(), input).ToArray();
        var attended = await Requests.SignAsync(key, call, _ => Task.FromResult<Outcome<SignInput>>(input), purpose, cancellationToken);

        // Where approvers can't help either, the enclave's reason says more.
        return attended.Refusal?.Code == RefusalCode.PolicyRules && ownCall is not null ? ownCall : attended;
    }

    public async ValueTask DisposeAsync()
    {
        await Keys.DisposeAsync();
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
