namespace VaultGrid.Agent.Ethereum;

/// <summary>The sends of one address on one chain that aren't settled, each in a durable file. Thread-safe.</summary>
internal sealed class SendJournal
{
    private readonly Lock _lock = new();
    private readonly string _directory;
    private readonly Dictionary<string, SendRecord> _records;

    private SendJournal(string directory, Dictionary<string, SendRecord> records) => (_directory, _records) = (directory, records);

    /// <summary>The records by nonce.</summary>
    public List<SendRecord> All
    {
        get
        {
            lock (_lock)
                return [.. _records.Values.OrderBy(record => record.Nonce)];
        }
    }

    /// <summary>Those that await approval, or their sending after it.</summary>
    public List<SendRecord> Filed => All.FindAll(record => record.State == SendState.Filed);

    /// <summary>Opens a journal. A damaged file isn't skipped: the payment in it could be made again.</summary>
    public static Outcome<SendJournal> Open(string directory)
    {
        Dictionary<string, SendRecord> records = [];
        foreach (var path in Directory.Exists(directory) ? Directory.GetFiles(directory, "*.json") : [])
        {
            if (SendRecord.FromJson(File.ReadAllText(path)) is not { } record || record.Id != Path.GetFileNameWithoutExtension(path))
                return new Refusal(
                    RefusalCode.FileMalformed,
                    $"{path} is damaged or of a newer agent: check on the chain whether its payment was made, then delete it"
                );
            records[record.Id] = record;
        }

        return new SendJournal(directory, records);
    }

    /// <summary>The send that a call repeats, if any.</summary>
    public SendRecord? Find(Hash256 intent, ulong? nonce) => All.Find(record => record.IsRepeatedBy(intent, nonce));

    public SendRecord Store(SendRecord record)
    {
        lock (_lock)
        {
            DurableFile.CreateDirectory(_directory);
            DurableFile.Write(PathOf(record.Id), record.ToJson());
            return _records[record.Id] = record;
        }
    }

    /// <summary>The node or the wallet has a send, which replaces all others with its nonce.</summary>
    public void Accept(SendRecord record, Hash256 hash)
    {
        // In memory alone: the agent finds that out again after a restart.
        lock (_lock)
            _records[record.Id] = record with { State = SendState.Accepted, Hash = hash, Rival = null };
        foreach (var replaced in All.Where(other => other.Nonce == record.Nonce && other.Id != record.Id))
        {
            Change(replaced.Id, other =>
                other.State == SendState.Answered ? null : other with { State = SendState.Unconfirmed, Hash = null, Rival = hash }
            );
        }
    }

    /// <summary>Changes a record as it is now, unless it is gone. A change to null removes it.</summary>
    public void Change(string id, Func<SendRecord, SendRecord?> change)
    {
        lock (_lock)
        {
            if (!_records.TryGetValue(id, out var record))
                return;
            if (change(record) is { } changed)
            {
                Store(changed);
                return;
            }

            DurableFile.Delete(PathOf(id));
            _records.Remove(id);
        }
    }

    public void Remove(string id) => Change(id, _ => null);

    private string PathOf(string id) => Path.Combine(_directory, id + ".json");
}
