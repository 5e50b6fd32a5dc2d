namespace VaultGrid.Enclave;

/// <summary>Makes this enclave's records of what it carried out.</summary>
internal sealed class RecordMaker(EnclaveClock clock)
{
    /// <summary>Now, in whole seconds.</summary>
    public DateTimeOffset Now => clock.NowInSeconds;

    /// <summary>Signs that a request took effect now.</summary>
    public ApprovedRecord Make(PerformCall call, ReadOnlyMemory<byte> document, VaultState state)
    {
        var time = Now;
        var statement = ApprovedRecord.Statement(call.Request.Span, document.Span, time);
        var signature = state.Identity!.Key!.Sign(statement);
        return new ApprovedRecord(call.Request, call.Approvals, document, time, state.Certificate!.Der, signature);
    }
}
