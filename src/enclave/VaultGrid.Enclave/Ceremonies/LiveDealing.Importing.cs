namespace VaultGrid.Enclave;

/// <content>What an import adds to the birth of a key. The old key is the <see cref="Exporter"/>'s business.</content>
internal sealed partial class LiveDealing
{
    private readonly Exporter? _exporter;

    /// <summary>
    /// True for an import in which this enclave has neither dealt nor acknowledged a dealing. Closing such an import erases it, so that the
    /// same request, whose plan is always the same, can be opened again with other approvals.
    /// </summary>
    public bool IsUnusedImport
    {
        get
        {
            lock (Gate)
                return Plan.Kind == CeremonyKind.Import && !HasAcknowledged && !_member.HasEverDealt;
        }
    }

    /// <inheritdoc cref="Exporter.Sweep"/>
    public void SweepExport()
    {
        lock (Gate)
            _exporter?.Sweep();
    }

    protected override void OnSetAside() => _exporter?.Dispose();
}
