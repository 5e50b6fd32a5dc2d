using VaultGrid.Model.Rights;

namespace VaultGrid.Grains;

/// <summary>One process's copy of the rights in force, so that a call needn't ask for them.</summary>
/// <param name="grains">Where to ask.</param>
/// <param name="time">Measures the lease.</param>
public sealed class RightsView(IGrainFactory grains, TimeProvider time)
{
    /// <summary>How long a copy is used. A change is acknowledged only after that.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(1);

    private volatile Copy? _copy;

    /// <summary>The rights in force.</summary>
    public async ValueTask<RightsInForce> GetAsync(CancellationToken cancellationToken)
    {
        // Whoever founds a closed grid goes on at once: that it is closed is never remembered.
        var (known, asked) = (_copy, time.GetTimestamp());
        if (known is { Rights.IsClosed: false } && time.GetElapsedTime(known.Asked, asked) < Lease)
            return known.Rights;

        var report = await grains.GetGrain<IRightsGrain>(IGridGrain.Key).GetAsync(cancellationToken);
        var document =
            report.Document.IsEmpty ? null
            : known is not null && PublicBytes.Equal(known.Bytes.Span, report.Document.Span) ? known.Rights.Document
            : GridRights.Parse(report.Document.Span).Value;
        return (_copy = new Copy(new RightsInForce(report.IsOpen, document, report.Substitute), report.Document, asked)).Rights;
    }

    private sealed record Copy(RightsInForce Rights, ReadOnlyMemory<byte> Bytes, long Asked);
}

/// <summary>A <see cref="RightsReport"/>, read.</summary>
/// <param name="IsOpen">Whether every client may do everything, for want of a document.</param>
/// <param name="Document">The document, if there is one.</param>
/// <param name="Substitute">The cluster that approves the next document by the silos' settings, whatever this one says.</param>
public sealed record RightsInForce(bool IsOpen, GridRights? Document, ClusterId? Substitute)
{
    /// <summary>True where nobody has rights yet.</summary>
    public bool IsClosed => !IsOpen && Document is null;
}
