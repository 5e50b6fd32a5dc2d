using System.Net;
using DnsClient;
using VaultGrid.Client;
using AddressRecord = DnsClient.Protocol.AddressRecord;
using TxtRecord = DnsClient.Protocol.TxtRecord;

namespace VaultGrid.Dpk;

/// <summary>
/// Looks for a challenge in a domain's TXT record, or in a file on every one of its addresses. What a server sent is never repeated to the
/// caller.
/// </summary>
internal sealed class ControlCheck(ControlOptions options)
{
    private const string RecordPrefix = "_vaultgrid-dpk.",
        FilePath = "/.well-known/vaultgrid-dpk";
    private const int FileLimit = 4096,
        HeaderKilobytes = 8,
        AddressLimit = 16;

    private readonly Lazy<LookupClient> _dns = new(() =>
    {
        var settings = options.Resolver is { } resolver ? new LookupClientOptions(resolver) : new LookupClientOptions();
        (settings.UseCache, settings.Timeout) = (false, options.Patience / 2);
        return new LookupClient(settings);
    });

    public ControlChallenge Describe(DeviceId id, string challenge) => new(challenge, FileOf(id).ToString(), RecordOf(id));

    /// <summary>Null where one of the challenges is published.</summary>
    public async Task<Refusal?> CheckAsync(DeviceId id, string[] challenges, CancellationToken cancellationToken)
    {
        var ofRecord = "";
        if (RecordOf(id) is { } record)
        {
            if (await WithinLimitAsync(limit => RecordFaultAsync(record, challenges, limit), cancellationToken) is not { } fault)
                return null;
            ofRecord = $"TXT {record}: {fault}; ";
        }

        return await WithinLimitAsync(limit => FileFaultAsync(id, challenges, limit), cancellationToken) is { } ofFile
            ? new Refusal(RefusalCode.DpkControl, $"control of {id} is not proven ({ofRecord}{FileOf(id)}: {ofFile})")
            : null;
    }

    private static string? RecordOf(DeviceId id) =>
        id.Kind == DeviceIdKind.Domain && RecordPrefix + id is { Length: <= DeviceId.Limit } name ? name : null;

    private Uri FileOf(DeviceId id) => new UriBuilder(Uri.UriSchemeHttp, id.ToString(), options.Port, FilePath).Uri;

    private async Task<string?> WithinLimitAsync(Func<CancellationToken, Task<string?>> fault, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(options.Patience);
        try
        {
            return await fault(limit.Token);
        }
        catch (Exception failure)
            when (failure is DnsResponseException or DnsResponseParseException or HttpRequestException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return limit.IsCancellationRequested
                ? "no answer in time"
                : failure switch
                {
                    HttpRequestException { HttpRequestError: HttpRequestError.ConfigurationLimitExceeded } =>
                        $"the answer is larger than {FileLimit} bytes",
                    HttpRequestException => "no web server answers",
                    _ => "the resolver fails",
                };
        }
    }

    private async Task<IEnumerable<T>> ResolveAsync<T>(string name, QueryType type, CancellationToken cancellationToken)
    {
        var response = await _dns.Value.QueryAsync(name, type, QueryClass.IN, cancellationToken);
        return response.Header.ResponseCode is DnsHeaderResponseCode.NoError or DnsHeaderResponseCode.NotExistentDomain
            ? response.Answers.OfType<T>()
            : throw new DnsResponseException(response.ErrorMessage);
    }

    private async Task<string?> RecordFaultAsync(string name, string[] challenges, CancellationToken cancellationToken) =>
        (await ResolveAsync<TxtRecord>(name, QueryType.TXT, cancellationToken)).Any(record =>
            challenges.Contains(string.Concat(record.Text))
        )
            ? null
            : "the challenge is not there";

    private async Task<string?> FileFaultAsync(DeviceId id, string[] challenges, CancellationToken cancellationToken)
    {
        var name = id.ToString();
        IPAddress[] addresses =
            id.Kind == DeviceIdKind.Address
                ? [IPAddress.Parse(name)]
                :
                [
                    .. (
                        await Task.WhenAll(
                            ResolveAsync<AddressRecord>(name, QueryType.A, cancellationToken),
                            ResolveAsync<AddressRecord>(name, QueryType.AAAA, cancellationToken)
                        )
                    )
                        .SelectMany(records => records)
                        .Select(record => record.Address)
                        .Distinct(),
                ];
        if (addresses.Length is 0 or > AddressLimit)
            return addresses.Length == 0 ? "the name has no address" : $"the name has more than {AddressLimit} addresses";
        if (
            !addresses.All(address =>
                PublicAddresses.Contains(address) || options.PrivateNetworks.Any(network => network.Contains(address))
            )
        )
            return "an address is not public";
        return (
            await Task.WhenAll(addresses.Select(address => FileFaultAsync(FileOf(id), address, challenges, cancellationToken)))
        ).FirstOrDefault(fault => fault is not null);
    }

    private static async Task<string?> FileFaultAsync(Uri file, IPAddress address, string[] challenges, CancellationToken cancellationToken)
    {
        // To the address that was checked: the name is not resolved again, and no proxy or redirect leads elsewhere.
        using var handler = new SocketsHttpHandler
        {
            ConnectCallback = (_, limit) => Endpoints.ConnectAsync(new IPEndPoint(address, file.Port), limit),
            UseProxy = false,
            AllowAutoRedirect = false,
            MaxResponseHeadersLength = HeaderKilobytes,
        };
        using var http = new HttpClient(handler) { MaxResponseContentBufferSize = FileLimit };
        using var response = await http.GetAsync(file, cancellationToken);
        if (response.StatusCode != HttpStatusCode.OK)
            return (int)response.StatusCode / 100 == 3
                ? $"{address} redirects, which is not followed"
                : $"{address} answers {(int)response.StatusCode}";
        var lines = SavedText
            .Read(await response.Content.ReadAsByteArrayAsync(cancellationToken))
            .Split('\n', StringSplitOptions.TrimEntries);
        return lines.Intersect(challenges).Any() ? null : $"the challenge is not on {address}";
    }
}
