using System.Globalization;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Client.Operations;

/// <summary>The query strings of listings and proofs.</summary>
internal static class Queries
{
    private const int CursorMax = 256;

    public static readonly Parameters<PageQuery> Page = Paged(new PageQuery());

    public static readonly Parameters<RequestQuery> Requests = Paged(new RequestQuery())
        .WithOptional(
            "cluster",
            query => query.Cluster?.ToString(),
            (query, text) => ClusterId.TryParse(text, out var id) ? query with { Cluster = id } : Invalid("cluster is a number from 1")
        )
        .WithOptional(
            "state",
            query => query.State,
            (query, text) =>
                text is "open" or "done" or "refused" or "expired"
                    ? query with
                    {
                        State = text,
                    }
                    : Invalid("state is one of open, done, refused, expired")
        )
        .WithOptional(
            "caller",
            query => query.Caller,
            (query, text) =>
                IsCaller(text)
                    ? query with
                    {
                        Caller = text,
                    }
                    : Invalid("caller is an identity, such as vaultgrid://client/name, or one via a relay's")
        )
        .WithOptional(
            "customer",
            query => query.Customer,
            (query, text) => CustomerId.TryParse(text, out _) ? query with { Customer = text } : Invalid("customer is a customer's name")
        )
        .WithOptional(
            "awaits",
            query => query.Awaits,
            (query, text) =>
                text == RequestQuery.Anybody
                || (CertificateIdentity.Parse(text).Is(out var identity, out _) && identity.Role == CertificateRole.Admin)
                    ? query with
                    {
                        Awaits = text,
                    }
                    : Invalid("awaits is an administrator's identity, such as vaultgrid://admin/1, or 'anybody'")
        )
        .WithOptional(
            "changes",
            query => query.Changes?.ToString(),
            (query, text) => Hash256.TryParse(text, out var key) ? query with { Changes = key } : Invalid("changes is a key hash")
        );

    // The grid checks states, types and names, for callers of its grains too.
    public static readonly Parameters<PageQuery> Payments = Page.WithOptional(
        "state",
        query => (query as PaymentQuery)?.State,
        (query, text) =>
            new PaymentQuery
            {
                After = query.After,
                Limit = query.Limit,
                State = text,
            }
    );

    public static readonly Parameters<EventQuery> Events = Paged(new EventQuery())
        .WithOptional(
            "wait",
            query => query.Wait == TimeSpan.Zero ? null : Math.Ceiling(query.Wait.TotalSeconds).ToString(CultureInfo.InvariantCulture),
            (query, text) =>
                Number(text) is { } seconds && seconds <= EventQuery.WaitMax.TotalSeconds
                    ? query with
                    {
                        Wait = TimeSpan.FromSeconds((long)seconds),
                    }
                    : Invalid($"wait is a number of seconds from 0 to {EventQuery.WaitMax.TotalSeconds}")
        )
        .WithOptional(
            "type",
            query => query.Types is [_, ..] types ? string.Join(',', types) : null,
            (query, text) => query with { Types = text.Split(',') }
        )
        .WithOptional("account", query => query.Account, (query, text) => query with { Account = text });

    public static readonly Parameters<SharedKeyQuery> SharedKeys = Paged(new SharedKeyQuery())
        .WithOptional(
            "name",
            query => query.Name?.ToString(),
            (query, text) => Ids.ParseKey(text).Then<SharedKeyQuery>(name => query with { Name = name })
        );

    public static readonly Parameters<KeyLimitsQuery> KeyLimits = Paged(new KeyLimitsQuery())
        .WithOptional(
            "key",
            query => query.Key?.ToString(),
            (query, text) => Hash256.TryParse(text, out var key) ? query with { Key = key } : Invalid("key is a key hash")
        );

    public static readonly Parameters<KeySafetyQuery> KeySafety = Paged(new KeySafetyQuery())
        .WithOptional(
            "name",
            query => query.Name?.ToString(),
            (query, text) => Ids.ParseKey(text).Then<KeySafetyQuery>(name => query with { Name = name })
        )
        .WithOptional(
            "cached",
            query => query.Cached ? "true" : null,
            (query, text) => text is "true" or "false" ? query with { Cached = text == "true" } : Invalid("cached is true or false")
        );

    public static readonly Parameters<TrustQuery> Trusts = Paged(new TrustQuery())
        .WithChain(query => query.Chain, (query, chain) => query with { Chain = chain })
        .WithOptional(
            "state",
            query => query.State,
            (query, text) =>
                text is "unsigned" or "signed" or "passed"
                    ? query with
                    {
                        State = text,
                    }
                    : Invalid("state is one of unsigned, signed, passed")
        )
        .WithOperator("operator", query => query.Operator, (query, identity) => query with { Operator = identity });

    public static readonly Parameters<HsmKeyQuery> HsmKeys = Paged(new HsmKeyQuery())
        .WithChain(query => query.Chain, (query, chain) => query with { Chain = chain });

    public static readonly Parameters<DomainQuery> Domains = Paged(new DomainQuery())
        .WithChain(query => query.Chain, (query, chain) => query with { Chain = chain })
        .WithOperator("owner", query => query.Owner, (query, identity) => query with { Owner = identity })
        .WithOptional(
            "below",
            query => query.Below?.ToString(CultureInfo.InvariantCulture),
            (query, text) =>
                query.Chain is not null && Number(text) is > 0 and var number
                    ? query with
                    {
                        Below = number,
                    }
                    : Invalid("below is the number of a Trust, and stands beside chain")
        );

    public static readonly Parameters<AuditProofQuery> AuditProof = Parameters
        .Constant(new AuditProofQuery())
        .WithPosition("position", query => query.Position, (query, number) => query with { Position = number })
        .WithPosition("first", query => query.First, (query, number) => query with { First = number })
        .WithPosition("size", query => query.Size, (query, number) => query with { Size = number });

    public static readonly Parameters<DerivationPath> Path = Parameters.Text<DerivationPath>(
        "path",
        path => path.ToString(),
        text => DerivationPath.Parse(text)
    );

    public static readonly Parameters<ReadOnlyMemory<byte>> Nonce = Parameters.Text<ReadOnlyMemory<byte>>(
        "nonce",
        nonce => Hex.Encode(nonce.Span),
        text =>
            Hex.TryDecode(text, out var nonce) && nonce.Length is >= AuditHead.ShortestNonce and <= AuditHead.LongestNonce
                ? new ReadOnlyMemory<byte>(nonce)
                : Invalid($"nonce is {AuditHead.ShortestNonce} to {AuditHead.LongestNonce} bytes in lower-case hex with 0x before them")
    );

    public static readonly Parameters<StateQuery> State = Nonce
        .As<StateQuery>(query => query.Nonce, nonce => new StateQuery(nonce))
        .WithOptional(
            "key",
            query => query.Key?.ToString(),
            (query, text) => Hash256.TryParse(text, out var key) ? query with { Key = key } : Invalid("key is a key hash")
        )
        .WithOptional(
            "path",
            query => query.Path?.ToString(),
            (query, text) => DerivationPath.Parse(text).Then<StateQuery>(path => query with { Path = path })
        )
        .WithOptional(
            "freezes",
            query => query.Freezes ? "true" : null,
            (query, text) => text is "true" or "false" ? query with { Freezes = text == "true" } : Invalid("freezes is true or false")
        );

    public static Parameters<T> Paged<T>(T firstPage)
        where T : PageQuery =>
        Parameters
            .Constant(firstPage)
            .WithOptional(
                "after",
                query => query.After,
                (query, text) =>
                    text.Length is > 0 and <= CursorMax && PlainText.IsPlain(text) ? query with { After = text } : Paging.InvalidCursor
            )
            .WithOptional(
                "limit",
                query => query.Limit.ToString(CultureInfo.InvariantCulture),
                (query, text) =>
                    text is [not '0', ..] and { Length: <= 3 } && Number(text) is ulong limit and <= PageQuery.LimitMax
                        ? query with
                        {
                            Limit = (int)limit,
                        }
                        : Invalid($"limit is a number from 1 to {PageQuery.LimitMax}")
            );

    private static Parameters<T> WithChain<T>(this Parameters<T> parameters, Func<T, TrustId?> get, Func<T, TrustId, T> set)
        where T : notnull =>
        parameters.WithOptional(
            "chain",
            query => get(query)?.ToString(),
            (query, text) => TrustId.TryParse(text, out var chain) ? set(query, chain) : Invalid("chain is a lower-case UUID")
        );

    private static Parameters<T> WithOperator<T>(this Parameters<T> parameters, string name, Func<T, string?> get, Func<T, string, T> set)
        where T : notnull =>
        parameters.WithOptional(name, get, (query, text) =>
            CertificateIdentity.Parse(text).Is(out var identity, out _) && identity.Role == CertificateRole.Operator
                ? set(query, text)
                : Invalid($"{name} is a Trust operator's identity, such as vaultgrid://operator/3")
        );

    private static Parameters<T> WithPosition<T>(this Parameters<T> parameters, string name, Func<T, ulong?> get, Func<T, ulong, T> set)
        where T : notnull =>
        parameters.WithOptional(
            name,
            query => get(query)?.ToString(CultureInfo.InvariantCulture),
            (query, text) => Number(text) is { } number ? set(query, number) : Invalid("positions and sizes are numbers from 0")
        );

    // Databases store these as signed numbers.
    private static ulong? Number(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= long.MaxValue ? number : null;

    // The request history names a forwarded caller "CLIENT via RELAY".
    private static bool IsCaller(string text) =>
        text.Split(" via ") is { Length: 1 or 2 } names && names.All(name => CertificateIdentity.Parse(name).Is(out _, out _));

    private static Refusal Invalid(string why) => new(RefusalCode.PageInvalid, why);
}
