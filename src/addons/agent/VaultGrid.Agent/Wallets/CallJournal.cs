using System.Buffers.Binary;
using System.Globalization;

namespace VaultGrid.Agent.Wallets;

/// <summary>The agent has made an own call, with which the grid may have signed a transaction.</summary>
/// <param name="Order">A hash of the account and the order's id.</param>
/// <param name="Nonce">The transaction's nonce.</param>
/// <param name="Terms">A hash of the transaction's sender, recipient, value and data.</param>
internal readonly record struct MadeCall(UInt128 Order, ulong Nonce, UInt128 Terms);

/// <summary>
/// The last month's own calls on one chain, in a file for each day (docs/reference/formats.md, "The agent's own calls"). Not thread-safe.
/// </summary>
internal sealed class CallJournal
{
    private const int KeptDays = 30;
    private const int RecordLength = 40;
    private const string DayFormat = "yyyy-MM-dd";

    private readonly string _directory;
    private readonly TimeProvider _time;
    private readonly SortedDictionary<DateOnly, Day> _days = [];

    public CallJournal(string directory, TimeProvider time)
    {
        (_directory, _time) = (directory, time);
        DurableFile.CreateDirectory(directory);
        DurableFile.SyncDirectory(Path.GetDirectoryName(directory)!);
        foreach (var path in Directory.GetFiles(directory))
        {
            if (!DateOnly.TryParseExact(Path.GetFileName(path), DayFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var date))
                continue;
            var day = _days[date] = new Day();

            // No call was made for a record that a crash has cut short.
            foreach (var record in File.ReadAllBytes(path).Chunk(RecordLength).Where(record => record.Length == RecordLength))
                day.Add(Decode(record));
        }
    }

    // Never an earlier day, so that the files keep the order of the calls.
    private DateOnly Today => _days.Keys.Append(DateOnly.FromDateTime(_time.GetUtcNow().UtcDateTime)).Max();

    /// <summary>An order's calls for its last nonce, oldest first. Any earlier nonce was ruled out before they were made.</summary>
    public List<MadeCall> Of(UInt128 order)
    {
        var days = _days.Values.Where(day => day.Orders.Contains(order));
        List<MadeCall> calls = [.. days.SelectMany(day => day.Calls).Where(call => call.Order == order)];
        return calls[(calls.FindLastIndex(call => call.Nonce != calls[^1].Nonce) + 1)..];
    }

    /// <summary>Stores an order's calls again, at most daily, so that the order isn't forgotten while a backend repeats it.</summary>
    public void Renew(UInt128 order)
    {
        foreach (var call in Of(order).Distinct().Where(call => LastOrderOf(call) == order))
        {
            if (_days.GetValueOrDefault(Today)?.Calls.Contains(call) is not true)
                Add(call);
        }
    }

    /// <summary>The order of the last call for this very transaction. A nonce that was given back may go to an equal order.</summary>
    /// <remarks>It searches from the end, since the calls that are asked about are mostly recent.</remarks>
    public UInt128 LastOrderOf(MadeCall call) =>
        _days
            .Values.Reverse()
            .Select(day => day.Calls.FindLast(other => (other.Nonce, other.Terms) == (call.Nonce, call.Terms)))
            .FirstOrDefault(found => found != default)
            .Order;

    /// <summary>Stores a call durably.</summary>
    public void Add(MadeCall call)
    {
        var today = Today;
        if (!_days.TryGetValue(today, out var day))
        {
            DurableFile.Write(PathOf(today), []);
            day = _days[today] = new Day();
            ForgetOldDays();
        }

        using var file = File.OpenHandle(PathOf(today), FileMode.Open, FileAccess.Write);
        RandomAccess.Write(file, Encode(call), (long)day.Calls.Count * RecordLength);
        RandomAccess.FlushToDisk(file);
        day.Add(call);
    }

    private static byte[] Encode(MadeCall call)
    {
        var record = new byte[RecordLength];
        BinaryPrimitives.WriteUInt128BigEndian(record, call.Order);
        BinaryPrimitives.WriteUInt64BigEndian(record.AsSpan(16), call.Nonce);
        BinaryPrimitives.WriteUInt128BigEndian(record.AsSpan(24), call.Terms);
        return record;
    }

    private static MadeCall Decode(ReadOnlySpan<byte> record) =>
        new(
            BinaryPrimitives.ReadUInt128BigEndian(record),
            BinaryPrimitives.ReadUInt64BigEndian(record[16..]),
            BinaryPrimitives.ReadUInt128BigEndian(record[24..])
        );

    // By the number of files, so that a clock that jumps ahead forgets nothing.
    private void ForgetOldDays()
    {
        foreach (var date in _days.Keys.SkipLast(KeptDays + 1).ToList())
        {
            File.Delete(PathOf(date));
            _days.Remove(date);
        }
    }

    private string PathOf(DateOnly date) => Path.Combine(_directory, date.ToString(DayFormat, CultureInfo.InvariantCulture));

    private sealed class Day
    {
        public List<MadeCall> Calls { get; } = [];

        public HashSet<UInt128> Orders { get; } = [];

        public void Add(MadeCall call)
        {
            Calls.Add(call);
            Orders.Add(call.Order);
        }
    }
}
