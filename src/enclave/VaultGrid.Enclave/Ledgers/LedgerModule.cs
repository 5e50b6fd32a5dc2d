using System.Collections.Concurrent;

namespace VaultGrid.Enclave;

/// <summary>
/// Keeps the wallet's ledgers beside the store, where they outlast the silos' database. They are the silos' word and guard no key, so they
/// change no state, wait for no witness, and leave no entry in the audit log.
/// </summary>
internal sealed class LedgerModule(string storeFolder) : IEnclaveModule
{
    private const string Extension = ".ledger";

    private readonly string _folder = Path.GetFullPath(Path.Combine(storeFolder, "ledgers"));
    private readonly ConcurrentDictionary<string, LedgerFile> _files = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(EnclaveCallKind.AppendLedger, AppendLedgerCall.Read, Append, LedgerPage.Write);
        calls.Add(EnclaveCallKind.Ledgers, LedgersCall.Read, List, LedgerList.Write);
    }

    private Outcome<LedgerPage> Append(AppendLedgerCall call, CallContext context)
    {
        // Asking for a name leaves nothing behind, on disk or in memory.
        var begins = call.At == default && call.Notes.Count > 0;
        if (!begins && LedgerFile.IsAbsent(PathOf(call.Ledger)))
            return LedgerFile.Empty(call.At);
        return FileOf(call.Ledger).Append(call.At, call.Notes);
    }

    private Outcome<LedgerList> List(LedgersCall call, CallContext context)
    {
        var files = LedgerFile.IsAbsent(_folder) ? [] : Directory.GetFiles(_folder, "*" + Extension);
        var names = files
            .Select(file => Path.GetFileNameWithoutExtension(file))
            .Where(name => AppendLedgerCall.IsName(name) && string.CompareOrdinal(name, call.After) > 0)
            .Order(StringComparer.Ordinal)
            .ToList();
        var page = names.Take(LedgerList.MaxLedgers).Select(name => new LedgerEnd(name, FileOf(name).End()));
        return new LedgerList([.. page], names.Count > LedgerList.MaxLedgers);
    }

    private string PathOf(string ledger) => Path.Combine(_folder, ledger + Extension);

    private LedgerFile FileOf(string ledger) => _files.GetOrAdd(PathOf(ledger), static path => new LedgerFile(path));
}
