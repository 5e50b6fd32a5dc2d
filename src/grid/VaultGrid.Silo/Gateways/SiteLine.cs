using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Gateways;

/// <summary>
/// Carries calls to the enclaves of one other site. Whatever goes wrong on the way is the silence of the node that was asked, and a site
/// that has stopped answering isn't waited for until it answers a ping. Any thread may call.
/// </summary>
/// <param name="site">The site.</param>
/// <param name="doors">Its relay.</param>
/// <param name="patience">The time without any answer after which it counts as silent.</param>
/// <param name="time">The clock.</param>
/// <param name="stopping">Ends the pings.</param>
internal sealed class SiteLine(OtherSite site, IClusterDoors doors, TimeSpan patience, TimeProvider time, CancellationToken stopping)
{
    private const int LongestDetail = 400;

    private readonly Lock _gate = new();
    private long _answers;
    private long? _unansweredSince;
    private bool _isPinging;

    private bool IsSilent
    {
        get
        {
            lock (_gate)
                return _unansweredSince is { } since && time.GetElapsedTime(since) >= patience;
        }
    }

    public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(NodeId node, SessionCall call, CancellationToken cancellationToken)
    {
        if (IsSilent)
            return new Refusal(RefusalCode.EnclaveDetached, $"site '{site.Name}' has stopped answering");
        var (started, answers) = (time.GetTimestamp(), Interlocked.Read(ref _answers));
        try
        {
            var outcome = await doors.CallAsync(node, call, cancellationToken);
            if (outcome.Refusal?.Code == RefusalCode.GridUnavailable)
                OnUnanswered(node, started, answers);
            else
                OnAnswered();
            return outcome.Is(out var answer, out var refusal) ? answer.Body : AsHolders(refusal);
        }
        catch (OperationCanceledException)
        {
            OnUnanswered(node, started, answers);
            throw;
        }
    }

    // Its words reach logs and terminals here.
    private Refusal AsHolders(Refusal refusal)
    {
        var code = refusal.Code switch
        {
            RefusalCode.CallerRate or RefusalCode.GridOverloaded => RefusalCode.EnclaveBusy,
            RefusalCode.GridUnavailable or RefusalCode.CallerRefused or RefusalCode.CallerUnauthenticated => RefusalCode.EnclaveDetached,
            var own => own,
        };
        var detail = string.Concat(refusal.Detail.Take(LongestDetail).Select(letter => letter is >= ' ' and <= '~' ? letter : '?'));
        return new Refusal(code, $"site '{site.Name}': {detail}");
    }

    private void OnAnswered()
    {
        lock (_gate)
            (_answers, _unansweredSince) = (_answers + 1, null);
    }

    // A channel is slow without being faulty.
    private void OnUnanswered(NodeId node, long started, long answers)
    {
        lock (_gate)
        {
            if (site.Address is null || _answers != answers)
                return;
            _unansweredSince ??= started;
            if (_isPinging)
                return;
            _isPinging = true;
        }

        _ = PingAsync(node);
    }

    // A ping is always waiting at a paused site, so it is used again as soon as it resumes. A site that refuses at once costs no time.
    private async Task PingAsync(NodeId node)
    {
        try
        {
            var isSlow = true;
            while (isSlow)
            {
                var started = time.GetTimestamp();
                var ping = doors.CallAsync(node, new SessionCall((byte)EnclaveCallKind.Ping, default), stopping);
                isSlow = (await ping.ConfigureAwait(false)).Refusal is not null && time.GetElapsedTime(started) >= patience;
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException or ObjectDisposedException)
        {
            // The silo is stopping.
        }
        finally
        {
            lock (_gate)
                (_isPinging, _unansweredSince) = (false, null);
        }
    }
}
