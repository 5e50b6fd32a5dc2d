using VaultGrid.Model.Rights;

namespace VaultGrid.Client;

/// <summary>What helps to read a request, beside its own bytes.</summary>
/// <remarks>
/// <see cref="InForce"/> may come from anybody: a document counts only if the request names its hash. All other members but
/// <see cref="Descriptors"/> are the grid's word, and are shown as such.
/// </remarks>
public sealed record ReadingContext
{
    /// <summary>Policies, membership and creation records, and rights, among which may be those that the request names.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> InForce { get; init; } = [];

    /// <summary>Names for contracts' functions (ERC-7730). The caller has checked that the policy approves them.</summary>
    public IReadOnlyList<Crypto.Ethereum.ContractDescriptor> Descriptors { get; init; } = [];

    /// <summary>Who filed the request, and who has approved it.</summary>
    public RequestStatus? Status { get; init; }

    /// <summary>The wallet's account that pays.</summary>
    public WalletAccountStatus? Account { get; init; }

    /// <summary>Whom that account has paid; null where the grid didn't tell.</summary>
    public PaidPayees? Paid { get; init; }

    /// <summary>The hashes of the administrators' keys that are revoked.</summary>
    public IReadOnlyList<Hash256> RevokedKeys { get; init; } = [];

    /// <summary>Asks a grid for the documents that a request names. What the caller may not see is left out.</summary>
    public static async Task<ReadingContext> AskAsync(IVaultGrid grid, Request request, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentNullException.ThrowIfNull(request);
        return new ReadingContext { InForce = await ContextQueries.InForceAsync(grid, request, cancellationToken).ConfigureAwait(false) };
    }

    /// <summary>The same with the paying account and its earlier payees, where the wallet filed the request.</summary>
    public async Task<ReadingContext> WithWalletAsync(IVaultGrid grid, Request request, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(grid);
        if (request is not SignRequest sign || !SignRequest.HasFee(sign.Algorithm))
            return this;
        if (await ContextQueries.AccountAsync(grid, sign, cancellationToken).ConfigureAwait(false) is not { } account)
            return this;
        return this with
        {
            Account = account,
            Paid = await ContextQueries.PaidAsync(grid, account.Name, sign.Id, cancellationToken).ConfigureAwait(false),
        };
    }

    /// <summary>The same with <see cref="RevokedKeys"/>, where the grid tells them.</summary>
    public async Task<ReadingContext> WithRevocationsAsync(IVaultGrid grid, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(grid);
        var told = await grid.ListRevokedAdminsAsync(cancellationToken).ConfigureAwait(false);
        return told.Is(out var page, out _) ? this with { RevokedKeys = [.. page.Items.Select(admin => admin.Key)] } : this;
    }

    /// <summary>The policy under which a request is approved; null where it isn't at hand.</summary>
    public KeyPolicy? PolicyOf(Request request)
    {
        ArgumentNullException.ThrowIfNull(request);
        return Policy(request.Policy);
    }

    /// <summary>
    /// The policy that will judge a request: a later one that keeps it, or else its own. A later one is only the grid's word, so count
    /// approvals by it, and take no payee's or token's name from it.
    /// </summary>
    public KeyPolicy? JudgeOf(Request request) =>
        InForce
            .Select(utf8 => KeyPolicy.Parse(utf8.Span).Is(out var policy, out _) && policy.Keeps(request) ? policy : null)
            .MaxBy(policy => policy?.Number)
        ?? PolicyOf(request);

    /// <summary>True where the key has another policy in the place that a change asks for, or beyond it.</summary>
    internal bool HasOvertaken(KeyPolicy asked) =>
        InForce.Any(utf8 =>
            KeyPolicy.Parse(utf8.Span).Is(out var policy, out _)
            && policy.KeyId == asked.KeyId
            && policy.Number >= asked.Number
            && policy.Hash() != asked.Hash()
        );

    /// <summary>The policy's names, with <see cref="Descriptors"/>.</summary>
    public KnownNames NamesFor(Request request)
    {
        var names = KnownNames.Of(PolicyOf(request));
        return names with { Book = names.Book.With(Descriptors) };
    }

    internal KeyPolicy? Policy(Hash256 hash) => Find("policy", hash, utf8 => KeyPolicy.Parse(utf8.Span));

    internal BirthRecord? Birth(Hash256 key) => Find("birth-record", key, utf8 => BirthRecord.Parse(utf8.Span));

    internal MembershipRecord? Membership(Hash256 hash) => Find("membership", hash, utf8 => MembershipRecord.Parse(utf8.Span));

    internal GridRights? Rights(Hash256 hash) => Find("rights", hash, utf8 => GridRights.Parse(utf8.Span));

    private T? Find<T>(string kind, Hash256 hash, Func<ReadOnlyMemory<byte>, Outcome<T>> parse)
        where T : class =>
        InForce
            .Where(utf8 => Hash256.Of(kind, utf8.Span) == hash)
            .Select(utf8 => parse(utf8).Is(out var document, out _) ? document : null)
            .FirstOrDefault();
}

/// <summary>The payees of an account's final payments, as the grid tells them.</summary>
/// <param name="Addresses">Their addresses.</param>
/// <param name="IsComplete">False where only the newest payments were looked at.</param>
public sealed record PaidPayees(IReadOnlySet<string> Addresses, bool IsComplete);
