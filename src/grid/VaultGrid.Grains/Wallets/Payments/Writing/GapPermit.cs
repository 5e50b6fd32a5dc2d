namespace VaultGrid.Grains.Wallets;

/// <summary>A signed payment's request that also authorises zero-value fillers for earlier nonces.</summary>
/// <param name="Bytes">The request, the batch's item, or the client's own call.</param>
/// <param name="Request">The decoded request.</param>
/// <param name="Document">The transaction, if the request names it only by hash.</param>
internal sealed record GapPermit(ReadOnlyMemory<byte> Bytes, SignRequest Request, ReadOnlyMemory<byte> Document)
{
    public NonceGaps Gaps => Request.Gaps!;

    /// <summary>The permits that name a nonce, one for each request, the highest fee first.</summary>
    public static List<GapPermit> For(ulong nonce, IEnumerable<Payment> payments) =>
        [
            .. payments
                .Where(payment => payment.Nonce > nonce && payment.NamesGaps && payment.CanBeSent())
                .DistinctBy(payment => (payment.Batch?.Request, payment.Batch is null ? payment.Id : null))
                .SelectMany(payment => payment.Versions.Where(version => version.ApprovedIn is null))
                .Select(version => In(version.Request, version.Transaction))
                .OfType<GapPermit>()
                .Where(permit => permit.Gaps.Nonces.Contains(nonce))
                .OrderByDescending(permit => permit.Gaps.Fee),
        ];

    /// <summary>The permit under which a payment fills a gap; null for any other payment.</summary>
    public static GapPermit? Of(Payment payment) =>
        ReplacementDocument.Parse(payment.Versions[0].Request.Span).Is(out var filler, out _) && filler.FillsGap
            ? In(filler.Request, filler.Approved)
            : null;

    /// <summary>True where an unsigned payment was offered gaps, and this is a call for its transaction that names some.</summary>
    public static bool IsCallFor(Payment payment, ReadOnlyMemory<byte> call) =>
        payment.OfferedGaps is not null && payment.NeedsCaller() && OwnCallReader.RequestFor(payment.Versions[0], call)?.Gaps is not null;

    /// <summary>Stores the client's signing call on the payment, as its gap permit. Only enclaves verify the call.</summary>
    public static Payment Keep(Payment payment, ReadOnlyMemory<byte> call) =>
        payment with
        {
            Versions = [payment.Versions[0] with { Request = call }],
            NamesGaps = true,
        };

    /// <summary>True while enclaves would still accept this permit.</summary>
    public bool Holds(PaymentTerms terms, DateTimeOffset now) =>
        now < Gaps.Until && (CallDocument.Is(Bytes.Span) || terms.Key?.Policy.Governs(Request) is true);

    /// <summary>A filler under these approvals; null where they don't cover its fee, or count no more.</summary>
    public PaymentVersion? Cover(PaymentVersion filler, PaymentTerms terms, DateTimeOffset now)
    {
        if (!Holds(terms, now) || filler.MaxFee > Gaps.Fee || filler.FeeCeiling > Gaps.Fee)
            return null;
        var bytes = new ReplacementDocument(Bytes, Document, Hash256.Sha256(filler.Transaction.Span)) { FillsGap = true }.ToBytes();
        return filler with
        {
            RequestId = RecentRequests.Read(bytes).Value.Request.Id,
            Request = bytes,
            ApprovedIn = Request.Id,
            Expires = Gaps.Until,
        };
    }

    private static GapPermit? In(ReadOnlyMemory<byte> bytes, ReadOnlyMemory<byte> transaction) =>
        RecentRequests.Read(bytes.Span).Is(out var document, out _) && document.Request is SignRequest { Gaps: not null } request
            ? new GapPermit(bytes, request, request.Subject is SigningSubject.Document ? transaction : default)
            : null;
}
