namespace VaultGrid.Client;

/// <summary>A screener's or reviewer's signed verdict on a sheet, or an administrator's release or block of a deposit.</summary>
public sealed record ScreeningVerdict
{
    /// <summary>The hash of the sheet.</summary>
    public required Hash256 Sheet { get; init; }

    /// <summary>False for a refusal.</summary>
    public required bool Clears { get; init; }

    /// <summary>When it was given, in whole seconds.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>Why: one line of at most 200 visible characters. A screener's clearance may leave it empty.</summary>
    public required string Reason { get; init; }

    /// <summary>The signer's certificate, DER.</summary>
    public required ReadOnlyMemory<byte> Certificate { get; init; }

    /// <summary>
    /// ECDSA P-256/SHA-256 (DER) or RSA-PSS/SHA-256, over the verdict's statement (docs/reference/formats.md, "Screening").
    /// </summary>
    public required ReadOnlyMemory<byte> Signature { get; init; }

    /// <summary>In answers: who gave it, as in <c>client/screen</c>.</summary>
    public string? By { get; init; }

    /// <summary>What a reviewer orders for a deposit: <c>block</c> or <c>freeze</c>. Such a verdict doesn't clear.</summary>
    public string? Measure { get; init; }

    /// <summary>The <see cref="ScreeningStatus.Freeze"/> of the case as its signer read it.</summary>
    public Hash256? Freeze { get; init; }

    /// <summary>What it signs, if it is about this sheet.</summary>
    public VerdictStatement StatementOn(Hash256 sheet) =>
        VerdictStatement.For(sheet, Clears, Time, Reason).Qualified(MeasureNames.Parse(Measure) ?? DepositMeasure.None, Freeze);

    /// <summary>With what <see cref="VerdictStatement.Qualified"/> has added to its statement.</summary>
    public ScreeningVerdict Qualified(DepositMeasure measure, Hash256? freeze) =>
        this with
        {
            Measure = MeasureNames.Of(measure),
            Freeze = freeze,
        };

    /// <summary>What its signer did: <c>cleared</c>, <c>refused</c>, <c>blocked</c> or <c>froze</c>.</summary>
    public string Deed() =>
        MeasureNames.Parse(Measure) switch
        {
            DepositMeasure.Block => "blocked",
            DepositMeasure.Freeze => "froze",
            _ => Clears ? "cleared" : "refused",
        };

    /// <summary>A verdict of a statement that was signed elsewhere.</summary>
    public static ScreeningVerdict Of(
        VerdictStatement statement,
        string reason,
        ReadOnlyMemory<byte> certificate,
        ReadOnlyMemory<byte> signature
    )
    {
        ArgumentNullException.ThrowIfNull(statement);
        return new ScreeningVerdict
        {
            Sheet = statement.Sheet,
            Clears = statement.Clears,
            Time = DateTimeOffset.FromUnixTimeSeconds(statement.Time.ToUnixTimeSeconds()),
            Reason = reason,
            Certificate = certificate,
            Signature = signature,
        };
    }
}
