using System.ComponentModel.DataAnnotations;

namespace VaultGrid.Client;

/// <summary>How a client reaches a grid.</summary>
public sealed record VaultGridClientOptions
{
    /// <summary>The relay's address, <c>https://host:port</c>. Among several sites it is the home site.</summary>
    public required Uri Address { get; init; }

    /// <summary>The relays of other sites, which serve shared keys when the home site is down, slow or wrong.</summary>
    public IReadOnlyList<Uri> OtherSites { get; init; } = [];

    /// <summary>How long a site has for an operation before the next is asked too.</summary>
    /// <value>5 seconds; at most an hour.</value>
    public TimeSpan SiteTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>After this long, the next call first takes newer revocation lists and a renewed certificate.</summary>
    /// <value>
    /// 5 minutes. <see cref="System.Threading.Timeout.InfiniteTimeSpan"/> leaves it to <see cref="VaultGridClient.RefreshAsync"/>.
    /// </value>
    public TimeSpan RefreshEvery { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Where lists and the sites' failures are remembered for the next run; null for nowhere. It holds no secret.</summary>
    public string? LearnedDirectory { get; init; }

    /// <summary>Is told what the client does or finds by itself, from any thread.</summary>
    /// <value>Writes to standard error when the certificate ends soon, or <see cref="LearnedDirectory"/> can't be written.</value>
    public Action<ClientNotice>? OnNotice { get; init; } = Warn;

    /// <summary>How long one attempt may take, from connecting to the last byte of the answer.</summary>
    /// <value>40 seconds: longer than a grid takes to notice a silo that died.</value>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(40);

    /// <summary>How long connecting may take, the TLS handshake included.</summary>
    /// <value>10 seconds.</value>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How often a call that may be repeated is tried again.</summary>
    /// <value>3; from 0 to 10.</value>
    [Range(0, 10)]
    public int Retries { get; init; } = 3;

    /// <summary>The longest wait before the first repetition; it doubles with each, and the real wait is drawn below it.</summary>
    /// <value>200 milliseconds.</value>
    public TimeSpan RetryDelay { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>The longest wait before any repetition. A grid that asks for a longer one is not asked again.</summary>
    /// <value>10 seconds.</value>
    public TimeSpan RetryDelayMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a call may wait for room at the grid. With a time, 64 calls are under way at once, the others wait their turn, and one that
    /// is refused with <c>caller.rate</c> or <c>grid.overloaded</c> is sent again. Signed calls live for five minutes.
    /// </summary>
    /// <value>Zero, which passes such a refusal on; at most 4 minutes.</value>
    public TimeSpan QueueFor { get; init; }

    /// <summary>How many connections at most.</summary>
    /// <value>16; from 1 to 1024. HTTP/2 carries many calls on each.</value>
    [Range(1, 1024)]
    public int Connections { get; init; } = 16;

    internal IReadOnlyList<Uri> Addresses => [Address, .. OtherSites];

    /// <summary>The options for one address, or for several with commas between them, as <c>VAULTGRID_GRID</c> has them.</summary>
    /// <param name="addresses">The home site comes first.</param>
    public static Outcome<VaultGridClientOptions> Of(string addresses)
    {
        ArgumentNullException.ThrowIfNull(addresses);
        var all = new List<Uri>();
        foreach (var text in addresses.Split(',', StringSplitOptions.TrimEntries))
        {
            if (text.Contains(" https://", StringComparison.Ordinal))
                return Wrong($"'{text}' is not the address of a grid: put commas between several addresses");
            if (!Uri.TryCreate(text, UriKind.Absolute, out var address) || address.Scheme != Uri.UriSchemeHttps)
                return Wrong($"'{text}' is not the address of a grid: expected https://host:port");
            all.Add(address);
        }

        return new VaultGridClientOptions { Address = all[0], OtherSites = all[1..] };
    }

    /// <summary>Says what is wrong with the options, if anything.</summary>
    public Refusal? Check()
    {
        if (!Addresses.All(IsOfRelay))
            return Wrong("the address of a grid is https://host:port and nothing more");
        if (Addresses.CountBy(address => address).FirstOrDefault(each => each.Value > 1).Key is { } twice)
            return Wrong($"{twice.Authority} is given twice: each address is another site's");
        if (SiteTimeout <= TimeSpan.Zero || SiteTimeout > TimeSpan.FromHours(1))
            return Wrong("the timeout of a site is longer than nothing, and at most an hour");
        if (RefreshEvery <= TimeSpan.Zero && RefreshEvery != System.Threading.Timeout.InfiniteTimeSpan)
            return Wrong("the time between refreshes is longer than nothing");
        if (Timeout <= TimeSpan.Zero || ConnectTimeout <= TimeSpan.Zero)
            return Wrong("timeouts are longer than nothing");
        if (QueueFor < TimeSpan.Zero || QueueFor > TimeSpan.FromMinutes(4))
            return Wrong("a call is queued for at most 4 minutes");
        if (Retries is < 0 or > 10)
            return Wrong("a call is repeated 0 to 10 times");
        if (RetryDelay <= TimeSpan.Zero || RetryDelayMax < RetryDelay)
            return Wrong("the longest wait is at least the first, and that is longer than nothing");
        return Connections is < 1 or > 1024 ? Wrong("there are 1 to 1024 connections") : null;
    }

    private static bool IsOfRelay(Uri? address) =>
        address is { IsAbsoluteUri: true, Scheme: "https", AbsolutePath: "/", Query: "", Fragment: "", UserInfo: "" };

    // Nothing may expire or be forgotten in silence, also in a program that sets up no log.
    private static void Warn(ClientNotice notice)
    {
        if (notice.Kind is ClientNoticeKind.CertificateEnds or ClientNoticeKind.ListsNotKept)
            Console.Error.WriteLine($"vaultgrid: warning: {notice.Text}");
    }

    private static Refusal Wrong(string why) => new(RefusalCode.InputMalformed, why);
}
