using System.Globalization;
using VaultGrid.Model.Json;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// The last day's transactions by their <see cref="TransactionCall.Intent"/>, so that approvers hear when a program asks for one again.
/// It permits nothing, so a damaged line is only left out. Thread-safe.
/// </summary>
internal sealed class RecentPayments
{
    private const int Limit = 1024;

    private static readonly TimeSpan Kept = TimeSpan.FromDays(1);

    private readonly Lock _lock = new();
    private readonly List<Payment> _payments = [];
    private readonly string _directory;
    private readonly TimeProvider _time;
    private readonly Action<string> _log;

    public RecentPayments(string directory, TimeProvider time, Action<string> log)
    {
        (_directory, _time, _log) = (directory, time, log);
        _payments.AddRange((File.Exists(FilePath) ? File.ReadAllLines(FilePath) : []).Select(Payment.Parse).OfType<Payment>());
    }

    private string FilePath => Path.Combine(_directory, "recent");

    /// <summary>Notes a transaction that has left the agent. Only an approved or moved one costs a write.</summary>
    public void Note(Hash256 intent, Hash256 transaction, bool wasApproved, ulong? movedFrom = null)
    {
        lock (_lock)
        {
            if (_payments.Exists(payment => payment.Transaction == transaction))
                return;
            if (_payments.Count >= Limit)
                _payments.RemoveAt(Math.Max(0, _payments.FindIndex(payment => !payment.IsLasting)));
            var noted = new Payment(intent, transaction, _time.GetUtcNow(), wasApproved || movedFrom is not null, movedFrom);
            _payments.Add(noted);
            if (noted.IsLasting)
                Save();
        }
    }

    /// <summary>The same for a send.</summary>
    public void Note(SendRecord send, Hash256 transaction) =>
        Note(send.Intent, transaction, wasApproved: !send.Request.IsEmpty, send.GivenNonce < send.Nonce ? send.GivenNonce : null);

    /// <summary>The transaction that got a later nonce than its call gave; null if there is none.</summary>
    public Hash256? FindMoved(Hash256 intent, ulong given) =>
        LastOf(payment => payment.Intent == intent && payment.MovedFrom == given)?.Transaction;

    /// <summary>The purpose of a call's request, which begins with a warning if the call repeats a transaction.</summary>
    public string PurposeOf(AccountCall call) =>
        call.Transaction.Intent is var intent && LastOf(payment => payment.Intent == intent) is { } same
            ? $"repeats what was paid or signed at {UtcTime.Format(same.Time)} ({same.Transaction}); {call.Purpose}"
            : call.Purpose;

    private Payment? LastOf(Predicate<Payment> fits)
    {
        var since = _time.GetUtcNow() - Kept;
        lock (_lock)
            return _payments.FindLast(payment => payment.Time > since && fits(payment));
    }

    // The payment is made, and its caller must get the hash.
    private void Save()
    {
        try
        {
            DurableFile.CreateDirectory(_directory);
            DurableFile.Write(FilePath, string.Concat(_payments.Select(payment => payment.ToLine())));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _log($"warning: ethereum: can't write {FilePath}: {failure.Message}");
        }
    }

    private sealed record Payment(Hash256 Intent, Hash256 Transaction, DateTimeOffset Time, bool IsLasting, ulong? MovedFrom)
    {
        public static Payment? Parse(string line) =>
            line.Split(' ') is [var first, var second, var third, .. var rest]
            && Hash256.TryParse(first, out var intent)
            && Hash256.TryParse(second, out var transaction)
            && uint.TryParse(third, CultureInfo.InvariantCulture, out var seconds)
                ? new Payment(intent, transaction, DateTimeOffset.FromUnixTimeSeconds(seconds), IsLasting: true, NonceOf(rest))
                : null;

        public string ToLine() => $"{Intent} {Transaction} {Time.ToUnixTimeSeconds()} {MovedFrom}".TrimEnd() + "\n";

        private static ulong? NonceOf(string[] words) =>
            words is [var word] && ulong.TryParse(word, CultureInfo.InvariantCulture, out var nonce) ? nonce : null;
    }
}
