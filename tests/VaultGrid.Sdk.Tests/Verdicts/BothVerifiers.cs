using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;
using VaultGrid.Chain;
using VaultGrid.Client.Json;

namespace VaultGrid.Sdk.Tests;

/// <summary>Asks the verifiers of .NET and of TypeScript the same, and wants the same verdict and the same transfers of both.</summary>
internal sealed class BothVerifiers(InstalledPackage package, ChainSettings settings) : IDisposable
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    private readonly Process _node = Process.Start(
        new ProcessStartInfo("node", "verdicts.js")
        {
            WorkingDirectory = package.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        }
    )!;

    public EventVerifier Verifier { get; } = new(settings);

    /// <summary>The transfers that the backend has stored for other deposits and payments.</summary>
    public HashSet<string> Booked { get; } = [];

    public async Task<Verdict> ExpectAsync(VerdictKind kind, DepositStatus deposit, ExpectedDeposit expected) =>
        await CompareAsync(
            kind,
            await Verifier.VerifyDepositAsync(deposit, expected, IsBookedAsync, Cancel),
            "verifyDeposit",
            JsonSerializer.SerializeToNode(new EventData { Deposit = deposit }, VaultGridJson.Default.Options)!["deposit"]!,
            expected
        );

    public async Task<Verdict> ExpectAsync(VerdictKind kind, PaymentStatus payment, OrderedPayment ordered) =>
        await CompareAsync(
            kind,
            await Verifier.VerifyPaymentAsync(payment, ordered, IsBookedAsync, Cancel),
            "verifyPayment",
            JsonSerializer.SerializeToNode(payment, VaultGridJson.Default.Options)!,
            new
            {
                ordered.From,
                ordered.To,
                ordered.Amount,
                ordered.Asset,
                ordered.Nonce,
                ordered.Coins,
                Data = ordered.Data is { } data ? $"0x{Convert.ToHexString(data.Span)}" : null,
            }
        );

    public async Task ExpectLossAsync(VerdictKind kind, PaymentBlock booked) =>
        await CompareAsync(kind, await Verifier.VerifyLossAsync(booked, Cancel), "verifyLoss", booked);

    public void Dispose()
    {
        Verifier.Dispose();
        _node.Kill();
        _node.Dispose();
    }

    private Task<bool> IsBookedAsync(string transfer) => Task.FromResult(Booked.Contains(transfer));

    private async Task<Verdict> CompareAsync(VerdictKind kind, Verdict verdict, string method, params object[] parameters)
    {
        var options = new
        {
            Verifier.Chain,
            settings.Nodes[0].Url,
            settings.Nodes[0].CredentialsFile,
            settings.Confirmations,
            settings.Traces,
            settings.Tokens,
            Timeout = settings.Timeout.TotalMilliseconds,
        };
        var question = JsonSerializer.Serialize(
            new
            {
                options,
                method,
                parameters,
                Booked,
            },
            Json
        );
        Assert.True(verdict.Kind == kind, $".NET says {verdict} of {question}");
        await _node.StandardInput.WriteLineAsync(question);
        var answer = await _node.StandardOutput.ReadLineAsync(Cancel) ?? throw new InvalidOperationException($"node ended at {question}");
        var other = JsonSerializer.Deserialize<Verdict>(answer, Json)!;
        Assert.True(other.Kind == kind, $"TypeScript says {other} of {question}");
        Assert.Equal(verdict.Transfers, other.Transfers);
        return verdict;
    }
}
