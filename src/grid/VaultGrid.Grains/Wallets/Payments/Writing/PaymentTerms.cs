using System.Security.Cryptography;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The key, policy, address book and revocation list under which an account's transactions are built. An account whose key is outside the
/// grid has none of these.
/// </summary>
internal sealed record PaymentTerms(WalletAccount Account, WalletKey? Key, AddressBook Book, ulong Revocations)
{
    private static readonly TimeSpan Life = TimeSpan.FromDays(1);

    // Clocks of silos and enclaves differ a little.
    private static readonly TimeSpan LongestLife = Request.LongestLife - TimeSpan.FromMinutes(5);

    /// <summary>The key's freezes and removed payees, as far as the silo knew them without asking. Signing checks them again.</summary>
    public FreezeSet Freezes { get; init; } = FreezeSet.None;

    public PolicyRules? Rules => Key?.Policy.Rules;

    public TokenBook Tokens => Rules?.Book ?? TokenBook.BuiltIn;

    private DerivationPath Path => DerivationPath.Parse(Account.Path).Value;

    /// <summary>The client's name as rules have it. A forwarded caller is recorded as "CLIENT via RELAY".</summary>
    public static string ClientNameOf(string caller) =>
        CertificateIdentity.Parse(caller.Split(' ')[0]).Is(out var client, out _) ? client.Name : caller;

    /// <summary>Until when a transaction may be signed, in whole seconds.</summary>
    public DateTimeOffset Expiry(DateTimeOffset? wanted, DateTimeOffset now)
    {
        var expires = wanted ?? now + Life + (Rules?.Rules.Max(rule => rule.Delay) ?? TimeSpan.Zero);
        return DateTimeOffset.FromUnixTimeSeconds(Math.Min(expires.ToUnixTimeSeconds(), (now + LongestLife).ToUnixTimeSeconds()));
    }

    /// <summary>What a transaction does, as enclaves will read it.</summary>
    public Outcome<SigningReading> Explain(SigningSubject subject, ReadOnlyMemory<byte> transaction, string? payeePath = null) =>
        SigningReader
            .Read(subject, Path, transaction.Span, Tokens)
            .Then<SigningReading>(reading =>
                reading.SeenBy(Account.Address) with
                {
                    PayeePath = payeePath is null ? null : DerivationPath.Parse(payeePath).Value,
                }
            );

    /// <summary>Describes a transaction for approvers, with the tokens that the policy names only for display.</summary>
    public SigningReading Tell(SigningSubject subject, ReadOnlyMemory<byte> transaction, SigningReading reading) =>
        Key?.Policy is { TokenNames.IsEmpty: false } policy
        && SigningReader.Read(subject, Path, transaction.Span, policy.Book).Is(out var named, out _)
            ? named.SeenBy(Account.Address)
            : reading;

    /// <summary>The permits that fit a transaction, whoever asks; null without rules.</summary>
    public Judgement? Judge(SigningReading reading) => Rules?.Judge(reading, Account.Address, Key!.Policy.Quorum, reading.ClaimedPayee());

    /// <summary>Refuses a transaction that no approvals could get signed, so that it doesn't block a nonce until it expires.</summary>
    public Refusal? CheckPolicy(SigningReading reading, DateTimeOffset now)
    {
        if (Freezes.ForbidsPaying(isRequest: false, () => reading.Effects) is { } removed)
            return removed;
        var judgement = Judge(reading);
        if (judgement is Judgement.Permitted permitted && permitted.Settlement.HasEnded(now))
            return new Refusal(RefusalCode.PolicyRules, $"the permit of '{Account.KeyId}' for this transaction has ended")
            {
                Reason = ReasonKind.PermitEnded,
            };
        if (judgement is null or Judgement.Permitted)
            return null;
        var isTooDear = judgement is Judgement.Unpermitted unpermitted && unpermitted.Misfits.Any(misfit => misfit.Clause == "fee");
        var why = isTooDear ? ": its fee is above a permit's; wait for lower fees, or raise that permit's 'fee'" : "";
        var loss = reading.Losses is [var first, ..] ? $"; warning: {first}" : "";
        return new Refusal(RefusalCode.PolicyRules, $"the rules of '{Account.KeyId}' don't permit this transaction{why}{loss}");
    }

    /// <summary>The screeners without whom a transaction is not signed for this caller, or with these approvers.</summary>
    public ImmutableArray<string> ScreenersOf(
        SigningReading reading,
        string? caller,
        ImmutableArray<PolicyAdmin> approvers,
        DateTimeOffset now
    )
    {
        return
            Judge(reading) is Judgement.Permitted permitted
            && permitted.Settlement.Decide(ClearedClaim(caller, approvers, now) with { ClearedBy = [] }, use =>
                use.Amount <= use.Limit.Most
            )
                is RuleVerdict.Unscreened unscreened
            ? unscreened.Screeners
            : [];
    }

    /// <summary>A caller, or approvers, for whom every delay is over and every screener has cleared the transaction.</summary>
    public RuleClaim ClearedClaim(string? caller, ImmutableArray<PolicyAdmin> approvers, DateTimeOffset now) =>
        new()
        {
            Caller = caller,
            Approvers = approvers,
            ClearedBy = Rules!.Screeners,
            Now = now,
            Since = _ => DateTimeOffset.UnixEpoch,
        };

    /// <summary>How many permits fit a transaction's effects; 0 without rules.</summary>
    public int CountPermits(SigningReading reading, bool withOwnCalls = true) =>
        Rules?.Judge(reading, Account.Address, Key!.Policy.Quorum) is Judgement.Permitted permitted
            ? permitted.Settlement.Effects.Sum(effect => effect.Permits.Count(permit => withOwnCalls || permit.Callers.IsEmpty))
            : 0;

    /// <summary>
    /// Raises a fee ceiling towards <paramref name="wanted"/>, as far as every permit of the payment allows that fee. A speed-up goes
    /// up to the ceiling, and beyond a permit's fee it wouldn't be signed at all.
    /// </summary>
    public UInt256 Widen(UInt256 ceiling, UInt256 wanted, SigningReading reading)
    {
        for (var room = wanted.Minus(ceiling); !room.IsZero; room = room.Divide(2, out _))
        {
            if (CountPermits(reading with { Fee = ceiling.Plus(room) }) == CountPermits(reading))
                return ceiling.Plus(room);
        }

        return ceiling;
    }

    /// <summary>The highest fee up to <paramref name="ceiling"/> with which a transaction keeps all its permits for approvers.</summary>
    public UInt256 HighestApprovedFee(SigningReading reading, UInt256 ceiling)
    {
        var permits = CountPermits(reading, withOwnCalls: false);
        var (fitting, tooHigh) = (reading.Fee, ceiling.Plus(1));
        for (var fee = ceiling; fee > fitting; fee = fitting.Plus(tooHigh.Minus(fitting).Divide(2, out _)))
            (fitting, tooHigh) = CountPermits(reading with { Fee = fee }, withOwnCalls: false) == permits ? (fee, tooHigh) : (fitting, fee);
        return fitting;
    }

    /// <summary>Gives a transaction a signing request of its own.</summary>
    public PaymentVersion WithRequest(
        PaymentVersion version,
        SigningSubject subject,
        string purpose,
        DateTimeOffset now,
        NonceGaps? gaps = null,
        NonceKeepers? keepers = null
    )
    {
        var request = RequestFor(subject, purpose, version.Expires, version.FeeCeiling, gaps, now, keepers);
        return version with { RequestId = request.Request.Id, Request = request.Utf8, Policy = Key!.Policy.Number };
    }

    /// <summary>A new request of the account's key.</summary>
    public RequestDocument RequestFor(
        SigningSubject subject,
        string purpose,
        DateTimeOffset expires,
        UInt256? feeCeiling,
        NonceGaps? gaps,
        DateTimeOffset now,
        NonceKeepers? keepers = null
    )
    {
        var request = new SignRequest
        {
            Id = RequestId.At(now, RandomNumberGenerator.GetBytes(16)),
            Cluster = Key!.Clusters[0],
            Clusters = ClusterSet.TryCreate(Key.Clusters, out var several) ? several : null,
            Policy = Key.PolicyHash,
            Revocations = Revocations,
            Expires = expires,
            Purpose = purpose,
            Key = Key.Key,
            Path = Path,
            Subject = subject,
            FeeCeiling = feeCeiling,
            Gaps = gaps,
            Keepers = keepers,
        };
        return RequestDocument.Of(request);
    }

    /// <summary>Why a newer policy has invalidated a transaction's signing request; null if the request is still valid.</summary>
    public string? WhyEnded(PaymentVersion version, DateTimeOffset now)
    {
        var request = (SignRequest)RecentRequests.Read(version.Request.Span).Value.Request;
        if (request.Policy == Key!.PolicyHash)
            return null;
        if (!Key.Policy.Keeps(request) || !Explain(request.Subject, version.Transaction).Is(out var reading, out _))
            return PaymentDecisions.NewPolicy;
        if (Key.Policy.CheckMeaning(request, () => reading).Refusal is not null)
            return $"{PaymentDecisions.NewPolicy}, which has removed or renamed its payee or token";
        return CheckPolicy(reading, now) is null ? null : $"{PaymentDecisions.NewPolicy}, whose rules don't permit it";
    }

    /// <summary>A replacement under the approvals of an earlier transaction; null where they don't cover it, or count no more.</summary>
    public PaymentVersion? UnderApprovalsOf(PaymentVersion approved, PaymentVersion version, DateTimeOffset now)
    {
        var request = (SignRequest)RequestDocument.ParseApproved(approved.Request.Span).Value.Request;
        if (now >= request.Expires || WhyEnded(approved, now) is not null || version.FeeCeiling > approved.FeeCeiling)
            return null;
        return Under(approved, version);
    }

    /// <summary>Gives a transaction a request that reuses the approvals, or the own call, of another transaction.</summary>
    public static PaymentVersion Under(PaymentVersion approved, PaymentVersion version)
    {
        var request = (SignRequest)RecentRequests.Read(approved.Request.Span).Value.Request;
        var bytes = new ReplacementDocument(
            approved.Request,
            request.Subject is SigningSubject.Document ? approved.Transaction : default,
            Hash256.Sha256(version.Transaction.Span)
        ).ToBytes();
        var replacement = RecentRequests.Read(bytes).Value.Request;
        return version with { RequestId = replacement.Id, Request = bytes, ApprovedIn = request.Id, Expires = replacement.Expires };
    }
}
