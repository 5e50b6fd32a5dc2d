using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>
/// A batch for those who approve it: totals first, then every item, all decoded from the bytes that the request's root covers.
/// </summary>
internal static class BatchSummary
{
    /// <summary>The lines; <c>request.malformed</c> for other items than the request names.</summary>
    public static Outcome<List<(string Label, string Value)>> Lines(SignRequest request, byte[]? document, KnownNames names)
    {
        var named = (SigningSubject.Batch)request.Subject;
        if (!BatchDocument.NamedBy(named, document).Is(out var batch, out var refusal))
            return refusal;
        if (named.Algorithm == SigningAlgorithm.EthereumTransaction)
            return Transactions(request, batch, names);
        List<(string, string)> digests =
        [
            ("batch", BriefText.Count(named.Count, "digest")),
            .. batch.Items.Select(item => ("digest", Hex.Encode(item.Bytes.Span))),
            (SummaryLine.WarningLabel, "raw digests: nobody can see what their signatures do"),
        ];
        return digests;
    }

    /// <summary>One line for each asset that transfers move.</summary>
    public static IEnumerable<(string Label, string Value)> Totals(IEnumerable<Effect> effects, TokenBook tokens) =>
        effects
            .Where(effect => effect is { Kind: EffectKind.Transfer, Asset: not null })
            .GroupBy(effect => (effect.Chain, Asset: effect.Asset!))
            .Select(group =>
            {
                var sum = BriefText.Amount(BriefText.Sum(group.Select(effect => effect.Amount)), group.Key.Chain, group.Key.Asset, tokens);
                var payees = group.DistinctBy(effect => effect.Beneficiary).Count();
                return ("total", $"{sum} in {BriefText.Count(group.Count(), "payout")} to {BriefText.Count(payees, "payee")}");
            });

    private static Outcome<List<(string Label, string Value)>> Transactions(SignRequest request, BatchDocument batch, KnownNames names)
    {
        var items = new List<ReadItem>();
        foreach (var (index, item) in batch.Items.Index())
        {
            var alone = request with { Subject = new SigningSubject.EthereumTransaction(item.Bytes) };
            if (!names.Read(alone, null).Is(out var reading, out var refusal))
                return refusal with { Detail = $"item {index} of the batch can't be read: {refusal.Detail}" };
            var most = item.FeeCeiling is { } ceiling && ceiling > reading.Fee ? ceiling : reading.Fee;
            items.Add(new ReadItem(reading, EthereumTransaction.DecodeUnsigned(item.Bytes.Span).Value.Nonce, most));
        }

        List<(string, string)> lines =
        [
            ("batch", BriefText.Count(items.Count, "transaction")),
            .. Totals(items.SelectMany(item => item.Reading.Effects), names.Book),
            .. names.Worth(items.SelectMany(item => item.Reading.Effects)),
            .. items.GroupBy(item => item.Reading.Chain).SelectMany(chain => Terms(chain.Key, [.. chain], names.Book)),
            .. items.SelectMany(item =>
                item.Reading.Effects.Select(effect => (effect.Kind.Name(), $"{names.Told(effect)} (nonce {item.Nonce})"))
            ),
            .. Warnings(items).Select(warning => (SummaryLine.WarningLabel, warning)),
        ];
        return lines;
    }

    private static IEnumerable<(string, string)> Terms(string chain, List<ReadItem> items, TokenBook tokens)
    {
        yield return ("chain", BriefText.Chain(chain));
        yield return ("fees", $"at most {Coins(BriefText.Sum(items.Select(item => (UInt256?)item.Reading.Fee)))} together");
        yield return (
            "fee ceilings",
            $"{Coins(BriefText.Sum(items.Select(item => (UInt256?)item.MostFee)))} together, the highest {Coins(items.Max(item => item.MostFee))}: "
                + "up to its own, each may be sped up or cancelled without new approvals"
        );

        string Coins(UInt256? amount) => BriefText.Amount(amount, chain, Effect.Coin, tokens);
    }

    // One item that is no plain payout must not hide among a thousand that are.
    private static IEnumerable<string> Warnings(List<ReadItem> items)
    {
        foreach (var item in items)
        {
            foreach (var effect in item.Reading.Effects.Where(effect => ListedPayee.Of(effect, rules: null) is null))
                yield return $"nonce {item.Nonce} is no plain payout, and the totals may not show all that it moves: {effect.Text}";
        }

        foreach (var rivals in items.GroupBy(item => (item.Reading.Chain, item.Nonce)).Where(group => group.Count() > 1))
            yield return $"{rivals.Count()} transactions have nonce {rivals.Key.Nonce}: only one of them can happen";
        var transfers = items.SelectMany(item => item.Reading.Effects).Where(effect => effect.Kind == EffectKind.Transfer);
        foreach (var (text, times) in transfers.CountBy(effect => effect.Text).Where(same => same.Value > 1))
            yield return $"this stands {times} times in the batch: {text}";
        var warned = items.SelectMany(item => item.Reading.Warnings.Select(warning => (Warning: warning, item.Nonce)));
        foreach (var same in warned.GroupBy(one => one.Warning, one => one.Nonce))
            yield return same.Count() == 1 ? $"nonce {same.First()}: {same.Key}" : $"{same.Count()} transactions: {same.Key}";
    }

    private sealed record ReadItem(SigningReading Reading, ulong Nonce, UInt256 MostFee);
}
