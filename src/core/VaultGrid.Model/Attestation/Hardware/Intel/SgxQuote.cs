namespace VaultGrid.Model.Tee;

/// <summary>The quote of an SGX enclave.</summary>
internal sealed class SgxQuote(IntelQuote.Parts parts) : IntelQuote(parts)
{
    public override TeeKind Kind => TeeKind.Sgx;

    public override ReadOnlyMemory<byte> Measurement => Report.Enclave;

    public override ReadOnlyMemory<byte> Data => Report.Data;

    public override bool IsDebug => Report.IsDebug;

    protected override IEnumerable<(string Name, string Value)> BodyFields =>
        [("mrsigner", Hex.Encode(Report.Signer.Span)), ("product", $"{Report.Product}"), ("svn", $"{Report.Svn}")];

    protected override IEnumerable<TeeClause> Code =>
        [
            new(Kind, TeeClause.Measurement, Hex.Encode(Measurement.Span)),
            new(Kind, TeeClause.Signer, $"{Hex.Encode(Report.Signer.Span)}:{Report.Product}:{Report.Svn}"),
        ];

    protected override (string Tcb, string Qe) Ids => ("SGX", "QE");

    private SgxReport Report => new(Body);

    protected override IEnumerable<TcbLevel> LevelsIn(TcbInfo info) => [info.LevelOf(Pck)];
}
