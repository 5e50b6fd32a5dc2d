using System.Net;
using System.Net.Sockets;

namespace VaultGrid.Agent.Tests.Kms;

/// <summary>Requests that are unsigned, altered, oversized or malformed.</summary>
public sealed class KmsGuardTests(AgentGrid grid)
{
    private const string Invalid = "InvalidSignatureException",
        Incomplete = "IncompleteSignatureException",
        Serialization = "SerializationException",
        Validation = "ValidationException";

    private static readonly KmsCall Good = new("ListKeys", "{}");

    private static readonly Dictionary<string, (KmsCall Call, int Status, string? Error)> Calls = new()
    {
        ["good"] = (Good, 200, null),
        ["no body"] = (Good with { Body = "" }, 200, null),
        ["two minutes slow"] = (Good with { ClockOffset = TimeSpan.FromMinutes(-2) }, 200, null),
        ["expired"] = (Good with { ClockOffset = TimeSpan.FromMinutes(-6) }, 400, Invalid),
        ["from the future"] = (Good with { ClockOffset = TimeSpan.FromMinutes(10) }, 400, Invalid),
        ["wrong secret"] = (Good with { Secret = KmsDesk.Secret + "x" }, 400, Invalid),
        ["unknown access key"] = (Good with { AccessKey = "AKIASTRANGER" }, 400, "UnrecognizedClientException"),
        ["another service"] = (Good with { Service = "s3" }, 400, Invalid),
        ["unsigned"] = (Replacing("authorization", null), 400, "MissingAuthenticationTokenException"),
        ["bearer token"] = (Replacing("authorization", "Bearer abc"), 400, Incomplete),
        ["no date"] = (Replacing("x-amz-date", null), 400, Incomplete),
        ["target not signed"] = (Good with { SignedHeaders = ["host", "x-amz-date"] }, 400, Incomplete),
        ["host not signed"] = (Good with { SignedHeaders = ["x-amz-date", "x-amz-target"] }, 400, Incomplete),
        ["header signed twice"] = (Good with { SignedHeaders = ["host", "host", "x-amz-date", "x-amz-target"] }, 400, Incomplete),
        ["other target"] = (Replacing("x-amz-target", "TrentService.ListAliases"), 400, Invalid),
        ["other body"] = (Good with { Afterwards = request => request.Content = new StringContent("{ }") }, 400, Invalid),
        ["query"] = (
            Good with
            {
                Afterwards = request => request.RequestUri = new(request.RequestUri!, "?a"),
            },
            404,
            "UnknownOperationException"
        ),
        ["unknown operation"] = (Good with { Operation = "CreateKey" }, 400, "UnknownOperationException"),
    };

    private readonly KmsDesk _desk = new(grid);

    public static TheoryData<string> Names => [.. Calls.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Only_a_fresh_and_fully_signed_request_is_answered(string name)
    {
        var (call, status, error) = Calls[name];

        Assert.Equal((status, error), (await call.SendAsync(await _desk.AgentAsync())).Error);
    }

    [Theory]
    [InlineData("[]", Serialization)]
    [InlineData("{", Serialization)]
    [InlineData("{}{}", Serialization)]
    [InlineData("""{"KeyId":7}""", Serialization)]
    [InlineData("""{"KeyId":"\ud800"}""", Serialization)]
    [InlineData("""{"Other":[[[[[[]]]]]]}""", Serialization)]
    [InlineData("""{"Message":"no base64!"}""", Serialization)]
    [InlineData("""{"Plaintext":7}""", Serialization)]
    [InlineData("""{"Plaintext":"AA==","Plaintext":"AA=="}""", Serialization)]
    [InlineData("""{"NumberOfBytes":1e99}""", Serialization)]
    [InlineData("""{"EncryptionContext":[]}""", Serialization)]
    [InlineData("""{"EncryptionContext":{"a":null}}""", Serialization)]
    [InlineData("""{"EncryptionContext":{"a":"1","a":"2"}}""", Serialization)]
    [InlineData("""{"KeyId":"alias/a","Plaintext":""}""", Validation)]
    [InlineData("""{"KeyId":"alias/a","Plaintext":"AA==","NumberOfBytes":1025}""", Validation)]
    [InlineData("""{"KeyId":"alias/a"}""", Validation)]
    [InlineData("""{"KeyId":null,"Plaintext":"AA=="}""", Validation)]
    public async Task Malformed_body_is_refused(string body, string error) =>
        Assert.Equal((400, error), (await new KmsCall("Encrypt", body).SendAsync(await _desk.AgentAsync())).Error);

    [Theory]
    [InlineData("Encrypt", "Plaintext", 4097)]
    [InlineData("Encrypt", "Plaintext", 40_000)]
    [InlineData("Sign", "Message", 4097)]
    [InlineData("Decrypt", "CiphertextBlob", 6145)]
    public async Task Oversized_member_is_refused(string operation, string member, int length)
    {
        var call = new KmsCall(operation, $$"""{"KeyId":"alias/a","{{member}}":"{{Convert.ToBase64String(new byte[length])}}"}""");

        var answer = await call.SendAsync(await _desk.AgentAsync());

        Assert.Equal((400, Validation), answer.Error);
        Assert.Contains($"{member} must be 1 to", answer.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Oversized_body_is_refused_before_it_is_sent()
    {
        var call = Good with { Body = new string(' ', 70_000), Afterwards = request => request.Headers.ExpectContinue = true };

        Assert.Equal(413, (await call.SendAsync(await _desk.AgentAsync())).Status);
    }

    [Fact]
    public async Task Signed_request_of_a_web_page_is_refused() =>
        Assert.Equal(403, (await Replacing("origin", "https://shop.example").SendAsync(await _desk.AgentAsync())).Status);

    [Fact]
    public async Task Plaintext_is_in_no_error_and_no_log()
    {
        const string Plaintext = "c2FsYXJpZXMgb2YgMjAyNg";
        var agent = await _desk.AgentAsync();
        var alias = await _desk.AliasAsync("domain aes-256");

        var answers = new List<KmsAnswer>();
        foreach (var end in (string[])["==\"}", "!\"}", "==\",}", "=="])
            answers.Add(await new KmsCall("Encrypt", $$"""{"KeyId":"{{alias}}","Plaintext":"{{Plaintext}}{{end}}""").SendAsync(agent));

        Assert.Equal([200, 400, 400, 400], answers.Select(answer => answer.Status));
        Assert.All([agent.Log, .. answers.Select(answer => answer.Body)], text => Assert.DoesNotMatch($"{Plaintext}|salaries", text));
    }

    [Fact]
    public async Task Grid_that_is_down_is_an_error_that_SDKs_repeat()
    {
        // Bound and not listening: connections are refused, and nobody else gets the port.
        using var down = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        down.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await using var agent = await grid.StartAgentAsync([.. _desk.Arguments, "--grid", $"https://{down.LocalEndPoint}"]);

        var answer = await new KmsCall("DescribeKey", """{"KeyId":"alias/any"}""").SendAsync(agent);

        Assert.Equal((503, "DependencyTimeoutException"), answer.Error);
    }

    [Fact]
    public async Task Agent_does_not_serve_KMS_without_access_keys()
    {
        await using var agent = grid.NewAgent("--kms", "127.0.0.1:0");

        Assert.Equal(2, await agent.RunAsync());
        Assert.Contains("--kms-access-keys", agent.Log, StringComparison.Ordinal);
    }

    private static KmsCall Replacing(string header, string? value) =>
        Good with
        {
            Afterwards = request =>
            {
                request.Headers.Remove(header);
                if (value is not null)
                    request.Headers.TryAddWithoutValidation(header, value);
            },
        };
}
