using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Clusters.Synchronisation;

/// <summary>Reads the approved records of an enclave, page by page. A refused page refuses the whole: a part would pass for all.</summary>
internal static class RecordPages
{
    // More than a full enclave has, so that one that lies about its total can't keep a silo asking for ever.
    private const int PageLimit = 2 * EnclaveLimits.Keys;

    /// <summary>The records of every chain up to <paramref name="last"/>, in the enclave's order.</summary>
    public static async Task<Outcome<IReadOnlyList<PlacedRecord>>> ReadAsync(
        IEnclavePort enclave,
        RecordChain last,
        CancellationToken cancellationToken
    )
    {
        var records = new List<PlacedRecord>();
        var received = 0u;
        for (var page = 0; page < PageLimit; page++)
        {
            var answer = await enclave.AskAsync(new RecordsFromCall(received), cancellationToken);
            if (page == 0 && answer.Refusal?.Code == RefusalCode.InputUnsupported)
                return await ReadUnpagedAsync(enclave, last, cancellationToken);
            if (!answer.Is(out var part, out var refusal))
                return refusal;

            var placed = Placed(part.Records);
            records.AddRange(placed.Where(record => record.Chain <= last));
            received += (uint)part.Records.Count;
            if (part.Records.Count == 0 || received >= part.Total || placed.Exists(record => record.Chain > last))
                return records;
        }

        return new Refusal(RefusalCode.InputTooLarge, $"the enclave's records do not end after {PageLimit} pages");
    }

    /// <summary>The keys whose deletion an enclave has recorded, by the hashes of their birth records.</summary>
    public static async Task<Outcome<IReadOnlyList<Hash256>>> DeletedAsync(IEnclavePort enclave, CancellationToken cancellationToken) =>
        (await ReadAsync(enclave, RecordChain.Deletion, cancellationToken)).Then<IReadOnlyList<Hash256>>(records =>
            records.Where(record => record.Chain == RecordChain.Deletion).Select(record => record.Key!.Value).ToList()
        );

    // An enclave of 0.1.0 knows no pages.
    private static async Task<Outcome<IReadOnlyList<PlacedRecord>>> ReadUnpagedAsync(
        IEnclavePort enclave,
        RecordChain last,
        CancellationToken cancellationToken
    ) =>
        (await enclave.AskAsync(new RecordsCall(), cancellationToken)).Then<IReadOnlyList<PlacedRecord>>(all =>
            Placed(all).FindAll(record => record.Chain <= last)
        );

    private static List<PlacedRecord> Placed(IEnumerable<ApprovedRecord> records) =>
        [.. records.Select(PlacedRecord.Of).OfType<PlacedRecord>()];
}
