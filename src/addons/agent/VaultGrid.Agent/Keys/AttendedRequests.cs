using System.Collections.Concurrent;
using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Agent;

/// <summary>
/// Signatures that need approvals, for clients that know nothing of them: the first call files a request, and the same call resumes it.
/// A call is any bytes that a front end takes to be equal for equal calls. Safe from any thread.
/// </summary>
public sealed class AttendedRequests
{
    private readonly ConcurrentDictionary<Hash256, Task> _turns = new();
    private readonly IVaultGrid? _grid;
    private readonly RequestStore _store;
    private readonly string _client;
    private readonly Action<string> _log;

    internal AttendedRequests(IVaultGrid? grid, RequestStore store, string client, Action<string> log) =>
        (_grid, _store, _client, _log) = (grid, store, client, log);

    /// <summary>True if approvers might permit what was refused to an own call.</summary>
    public static bool MayHelp(Refusal ownCall) => ownCall.Code is RefusalCode.CallDenied or RefusalCode.PolicyRules;

    /// <summary>
    /// Resumes the request that is filed for a call, or files one. A signed request gives its signature again, until it expires or is
    /// forgotten.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="call">The call.</param>
    /// <param name="prepare">Makes the data to sign. It runs only before filing, so what it chooses is frozen.</param>
    /// <param name="purpose">One line for the approvers.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<SignResult>> SignAsync(
        AgentKey key,
        ReadOnlyMemory<byte> call,
        Func<CancellationToken, Task<Outcome<SignInput>>> prepare,
        string purpose,
        CancellationToken cancellationToken
    )
    {
        var hash = HashOf(key, call.Span);

        // Equal calls take turns, so that they file one request.
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        while (_turns.GetOrAdd(hash, turn.Task) is var held && held != turn.Task)
            await held.WaitAsync(cancellationToken);
        try
        {
            return await ResumeAsync(key, hash, cancellationToken) ?? await FileAsync(key, hash, prepare, purpose, cancellationToken);
        }
        finally
        {
            _turns.TryRemove(hash, out _);
            turn.SetResult();
        }
    }

    public bool Has(AgentKey key, ReadOnlySpan<byte> call) => _store.Find(HashOf(key, call)) is not null;

    /// <summary>Lets the same call file a new request. The old one stays at the grid until it expires.</summary>
    public void Forget(AgentKey key, ReadOnlySpan<byte> call) => _store.Remove(HashOf(key, call));

    /// <summary>Resumes a request that is to sign some data. A grid that has lost it gets the same request again.</summary>
    internal async Task<Outcome<SignResult>> ResumeOrFileAgainAsync(
        AgentKey key,
        ReadOnlyMemory<byte> request,
        ReadOnlyMemory<byte> data,
        CancellationToken cancellationToken
    )
    {
        var resumed = await key.Handle.ResumeAsync(request, cancellationToken);
        if (resumed.Refusal?.Code != RefusalCode.RequestUnknown || _grid is null)
            return resumed;

        var parsed = FiledRequest.RequestIn(request);
        var document = parsed?.Subject is SigningSubject.Document ? data : default(ReadOnlyMemory<byte>?);
        if ((await _grid.SubmitAsync(new RequestSubmission(request, document), cancellationToken)).Refusal is { } refusal)
            return refusal;
        _log($"filed request {parsed?.Id} for {key.Name} again: the grid didn't have it");
        return await key.Handle.ResumeAsync(request, cancellationToken);
    }

    /// <returns>Null if a new request is needed.</returns>
    /// <remarks>
    /// No refusal of the grid ends a request. Otherwise a hostile relay could keep a signed payment, and have it filed again under the
    /// next nonce. A request ends by this clock, or by a policy that doesn't keep it, which the handle has verified.
    /// </remarks>
    private async Task<Outcome<SignResult>?> ResumeAsync(AgentKey key, Hash256 call, CancellationToken cancellationToken)
    {
        if (_store.Find(call) is not { } filed)
            return null;
        var outcome = await ResumeOrFileAgainAsync(key, filed.Request, filed.Input.Data, cancellationToken);
        if (outcome.Is(out var result, out var refusal) && result is SignResult.Signed)
        {
            if (_store.MarkSigned(call))
                _log($"request {filed.Parsed?.Id} for {key.Name} is signed");
            return outcome;
        }

        if (filed.Policy >= key.Description.Policy?.OldestKept() || refusal?.Code.IsRetriable() == true)
            return outcome;
        _store.Remove(call);
        _log($"dropped request {filed.Parsed?.Id} for {key.Name}: the key has a new policy");
        return null;
    }

    private async Task<Outcome<SignResult>> FileAsync(
        AgentKey key,
        Hash256 call,
        Func<CancellationToken, Task<Outcome<SignInput>>> prepare,
        string purpose,
        CancellationToken cancellationToken
    )
    {
        if (!_store.TryReserve(call))
            return new Refusal(
                RefusalCode.GridOverloaded,
                $"{_store.Limit} requests of this agent wait for approval: no more are filed until some are signed or expire"
            );
        try
        {
            if (!(await prepare(cancellationToken)).Is(out var input, out var refusal))
                return refusal;
            if (input.Data.Length > FiledRequest.ByteLimit)
                return new Refusal(
                    RefusalCode.InputTooLarge,
                    $"the agent files at most {FiledRequest.ByteLimit} bytes for approval, not {input.Data.Length}"
                );

            // Front ends reuse their buffers.
            input = input with { Data = input.Data.ToArray() };

            // Stored first: a relay may file the request and report a failure, and the repeated call must not file a second.
            var terms = new Authorisation.Approvals(Shorten(purpose))
            {
                BeforeFiling = written =>
                    _store.Add(call, new FiledRequest(key.Id, key.Description.Policy!.Number, written.Expires, input, written.Request)),
            };

            // It goes on if the caller hangs up, so that the log names the request.
            var outcome = await key.Handle.SignAsync(input, terms, CancellationToken.None);
            if (outcome.Is(out var result, out _) && result is SignResult.AwaitingApproval pending)
                _log($"filed request {pending.Id} for {key.Name}: it awaits approval");
            return outcome;
        }
        finally
        {
            _store.Release(call);
        }
    }

    internal static string Shorten(string purpose) =>
        PlainText.Tidy(purpose.Length > Request.PurposeLimit ? purpose[..Request.PurposeLimit] : purpose);

    private Hash256 HashOf(AgentKey key, ReadOnlySpan<byte> call) =>
        Hash256.Of("agent-call", new WireWriter().Text(_client).Fixed(key.Id.ToByteArray(bigEndian: true)).Bytes(call).Written);
}
