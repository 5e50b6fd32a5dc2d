using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Clusters;

/// <summary>
/// Collects a cluster's history from all of its enclaves. One is not enough: it may be behind, and a node that was provisioned after a
/// change of administrators has the new policy without its approvals.
/// </summary>
internal static class HistoryCollection
{
    // How long an enclave that hangs may hold up the answers of the others.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    public static async Task<Outcome<ClusterHistory>> AskAsync(
        IEnumerable<IEnclavePort> enclaves,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var asked = enclaves.Select(enclave => enclave.AskAsync(new ClusterHistoryCall(), cancellationToken)).ToList();
        await Task.WhenAny(Task.WhenAll(asked), Task.Delay(Timeout, time, cancellationToken));
        while (!asked.Exists(HasAnswered) && asked.FindAll(call => !call.IsCompleted) is [_, ..] pending)
            await Task.WhenAny(pending);

        var histories = (await Task.WhenAll(asked.Where(HasAnswered))).Select(answer => answer.Value).ToList();
        if (histories.Count == 0)
            return (await Task.WhenAll(asked)).Select(answer => answer.Refusal!).MinBy(IsDown)!;
        return new ClusterHistory(
            [.. histories.SelectMany(history => history.Policies).DistinctBy(policy => Hash256.Sha256(policy.Span))],
            [.. histories.SelectMany(history => history.Records).DistinctBy(record => Hash256.Sha256(record.Request.Span))]
        );
    }

    public static ReadOnlyMemory<byte> ToBytes(ClusterHistory history)
    {
        var writer = new WireWriter();
        ClusterHistory.Write(writer, history);
        return writer.ToArray();
    }

    private static bool HasAnswered(Task<Outcome<ClusterHistory>> call) => call is { IsCompletedSuccessfully: true, Result.Refusal: null };

    private static bool IsDown(Refusal refusal) => refusal.Code == RefusalCode.EnclaveDetached;
}
