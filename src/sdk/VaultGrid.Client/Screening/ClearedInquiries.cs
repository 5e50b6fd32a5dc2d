namespace VaultGrid.Client;

/// <summary>
/// The inquiries that a screener has cleared lately. Each clears its own payment once, so a provider is asked once, and a silo
/// gets no second signature out of one answer. Any thread may call.
/// </summary>
internal sealed class ClearedInquiries
{
    // The payment's own verdict is dated anew, so this adds to its life.
    private static readonly TimeSpan Life = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();
    private readonly List<(Hash256 Inquiry, (string?, string?, Hash256) Does, ScreeningAnswer Answer, DateTimeOffset At)> _cleared = [];

    /// <summary>Notes a clearance, if it is an inquiry's.</summary>
    public void Add(ScreeningItem item, ScreeningAnswer verdict, DateTimeOffset now)
    {
        if (item.Sheet.Kind != SheetKind.Inquiry)
            return;
        var inquiry = item.Sheet.Hash();
        lock (_gate)
        {
            _cleared.RemoveAll(one => one.Inquiry == inquiry || now - one.At > Life);
            _cleared.Add((inquiry, DoesOf(item), verdict, now));
        }
    }

    /// <summary>Uses up the clearance of a payment's inquiry; null where there is none.</summary>
    public ScreeningAnswer? Take(ScreeningItem item, DateTimeOffset now)
    {
        var does = DoesOf(item);
        lock (_gate)
        {
            if (
                item.Sheet.Kind != SheetKind.Payment
                || _cleared.FindIndex(one => one.Does == does && now - one.At <= Life) is not (>= 0 and var place)
            )
                return null;
            var verdict = _cleared[place].Answer;
            _cleared.RemoveAt(place);
            return verdict;
        }
    }

    /// <summary>What an inquiry and its payment have in common.</summary>
    public static (string? Account, string? Payment, Hash256 Effects) DoesOf(ScreeningItem item) =>
        (item.Status.Account, item.Status.Payment, (item.Sheet with { Kind = SheetKind.Inquiry, Uses = [] }).Hash());
}
