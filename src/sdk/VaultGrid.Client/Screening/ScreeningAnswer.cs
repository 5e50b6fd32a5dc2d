using VaultGrid.Model.Json;

namespace VaultGrid.Client;

/// <summary>What a <see cref="Screener"/> answers.</summary>
public sealed class ScreeningAnswer
{
    private ScreeningAnswer(bool? clears, string reason)
    {
        // A provider's words must not keep a refusal from counting.
        var plain = string.Concat(
                reason.Select(c =>
                    char.IsWhiteSpace(c) ? ' '
                    : PlainText.FirstUnseen(c.ToString()) is null ? c
                    : '?'
                )
            )
            .Trim();
        (Clears, Reason) = (clears, plain[..Math.Min(plain.Length, Rejection.ReasonLimit)]);
    }

    /// <summary>No verdict yet, as while a person looks at it. The screener is asked again after a few seconds.</summary>
    public static ScreeningAnswer Later { get; } = new(clears: null, "");

    internal bool? Clears { get; }

    internal string Reason { get; }

    /// <summary>It may be paid, or swept.</summary>
    /// <param name="note">For the audit log, such as the provider's reference.</param>
    public static ScreeningAnswer Clear(string note = "") => new(clears: true, note ?? "");

    /// <summary>A payment ends, and a deposit stays held.</summary>
    /// <param name="reason">Name the address: one transaction may pay many. It becomes one line of at most 200 characters.</param>
    public static ScreeningAnswer Refuse(string reason) =>
        new(clears: false, string.IsNullOrWhiteSpace(reason) ? "no reason was given" : reason);

    /// <summary>The answer and its reason, for a log.</summary>
    public override string ToString() =>
        Clears switch
        {
            true => $"cleared: {Reason}",
            false => $"refused: {Reason}",
            null => "later",
        };
}

/// <summary>What a <see cref="Screener"/> is asked.</summary>
/// <param name="Sheet">What the verdict is signed over. Judge this.</param>
/// <param name="Status">The grid's word about it: account, payment, purpose, deposit.</param>
public sealed record ScreeningItem(ScreeningSheet Sheet, ScreeningStatus Status);
