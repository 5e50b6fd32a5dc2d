namespace VaultGrid.Enclave;

/// <summary>Makes this enclave's records of what it carried out.</summary>
internal sealed class RecordMaker(EnclaveClock clock)
{
    /// <summary>Now, in whole seconds.</summary>
    public DateTimeOffset Now => clock.NowInSeconds;

    /// <summary>Signs that a request took effect now.</summary>
    public ApprovedRecord Make(PerformCall call, ReadOnlyMemory<byte> document, VaultState state) =>
        At(Now, call.Request, call.Approvals, document, state);

    /// <summary>Signs that a request took effect at a time.</summary>
    public static ApprovedRecord At(
        DateTimeOffset time,
        ReadOnlyMemory<byte> request,
        IReadOnlyList<Approval> approvals,
        ReadOnlyMemory<byte> document,
        VaultState state
    )
    {
        var signature = state.Identity!.Key!.Sign(ApprovedRecord.Statement(request.Span, document.Span, time));
        return new ApprovedRecord(request, approvals, document, time, state.Certificate!.Der, signature);
    }
}
