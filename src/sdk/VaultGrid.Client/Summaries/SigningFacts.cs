using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>The first lines of a request to sign, and which of its other lines they make needless.</summary>
internal sealed class SigningFacts
{
    private const int FewEffects = 5;

    // The beneficiary of what stays in the account.
    private const string Self = "self";

    // The fee's line sums up the prices, and the request's hash covers the digests.
    private static readonly string[] Technical =
    [
        "access list",
        "algorithm",
        "gas limit",
        "gas price",
        "max fee per blob gas",
        "max fee per gas",
        "nonce",
        "signing hash",
        "signs",
        "transaction",
    ];

    private readonly SignRequest _request;
    private readonly ReadingContext _context;
    private readonly KeyPolicy? _policy;
    private readonly List<Effect> _effects;
    private readonly List<ListedPayee> _payees;

    public SigningFacts(SignRequest request, byte[]? document, ReadingContext context)
    {
        (_request, _context, _policy) = (request, context, context.PolicyOf(request));
        _effects = [.. RequestReadings.Of(request, document, Tokens).SelectMany(reading => reading.Effects)];
        _payees = [.. _effects.Select(effect => ListedPayee.Of(effect, _policy?.Rules)).OfType<ListedPayee>()];
    }

    private TokenBook Tokens => _policy?.Book ?? TokenBook.BuiltIn;

    private bool IsOnePayment => _effects.Count == 1 && _payees.Count == 1 && _request.Subject is not SigningSubject.Batch;

    /// <summary>Amount and payee of a plain payment, or how many payees of several are known; then who signs.</summary>
    public List<SummaryLine> Lead()
    {
        List<SummaryLine> lines = [];
        if (IsOnePayment)
        {
            var payment = _effects[0];
            lines.Add(new("amount", BriefText.Amount(payment.Amount, payment.Chain, payment.Asset!, Tokens)));
            lines.Add(new("payee", $"{_payees[0]}, {Standing(_payees[0])}"));
        }
        else if (_payees.Count > 0)
        {
            var standings = _payees.DistinctBy(payee => payee.Address).CountBy(Standing);
            lines.AddRange(standings.Select(same => new SummaryLine("payees", $"{same.Value} {same.Key}")));

            // Without this line, the counts would vouch for a batch that also pays a stranger by transferFrom, or a bare script.
            if (_effects.Where(PaysOtherwise).DistinctBy(effect => effect.Beneficiary).Count() is > 0 and var others)
                lines.Add(new("payees", $"{others} not looked up, since no plain transfer to an address pays them"));
        }

        var key = _policy is null ? $"{_request.Key}" : $"{_policy.KeyId}";
        var clusters = _request.Clusters is { } several ? $"clusters {several}" : $"cluster {_request.Cluster}";
        lines.Add(new("from", $"{_request.Path} of the key {key} in {clusters}"));
        if (_context.Account is { } account)
            lines.Add(
                new("account", $"{BriefText.Line(account.Name, 64)} ({BriefText.Line(account.Address, 100)}), {RequestBrief.GridsWord}")
            );
        return lines;
    }

    /// <summary>True for a line that only repeats what <see cref="Lead"/> or another line says.</summary>
    public bool Folds(SummaryLine line) =>
        line.Label is "key" or "path"
        || (_effects.Count > 0 && Technical.Contains(line.Label))
        || (IsOnePayment && line.Label is "transfer" or "to" or "value");

    /// <summary>Totals come first. A long list of effects comes last, so that it doesn't push the fees out of sight.</summary>
    public int Rank(SummaryLine line) =>
        line.Label is "batch" or "total" ? 0
        : _effects.Count > FewEffects && EffectKinds.TryParse(line.Label, out _) ? 2
        : 1;

    private static bool PaysOtherwise(Effect effect) =>
        effect is { Kind: EffectKind.Transfer, Beneficiary: not Self } && ListedPayee.Of(effect, rules: null) is null;

    // The policy speaks first: the grid's word can add to it, and never stands in its place.
    private string Standing(ListedPayee payee)
    {
        var others = payee.Lists.Where(list => list != ListedPayee.Book).Select(list => $"'{list}'").ToList();
        var isInBook = others.Count < payee.Lists.Count;
        var listed =
            _policy is null ? "not looked up, since the key's policy isn't at hand"
            : isInBook ? "in the address book"
            : "not in the address book";
        if (others.Count > 0)
            listed += $", {(isInBook ? "and" : "but")} in the policy's list {string.Join(" and ", others)}";
        if (_context.Paid is not { } paid)
            return listed;
        var history =
            paid.Addresses.Contains(payee.Address) ? "paid before"
            : paid.IsComplete ? "never paid before"
            : "not paid lately";
        return $"{listed}; {history}, {RequestBrief.GridsWord}";
    }
}
