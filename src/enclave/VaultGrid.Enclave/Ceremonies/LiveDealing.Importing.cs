namespace VaultGrid.Enclave;

/// <content>What an import adds to the birth of a key. The old key is the <see cref="Exporter"/>'s business.</content>
internal sealed partial class LiveDealing
{
    private readonly Exporter? _exporter;

    /// <summary>
    /// True for an import in which this enclave has neither dealt nor acknowledged anything. Given up, it is forgotten: the same request
    /// has the same plan, and may come again with other approvals.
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
