using System.Text;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client.Tests;

internal static class Samples
{
    private static int _count;

    public static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static Authorisation.Approvals ByApprovals { get; } = new("invoice 17");

    public static KeyId NewName() => KeyId.Parse($"key-{Interlocked.Increment(ref _count)}");

    public static DerivationPath PathOf(string text) => DerivationPath.Parse(text).Value;

    public static PathPattern PatternOf(string text) =>
        PathPattern.TryParse(text, out var pattern) ? pattern : throw new FormatException(text);

    /// <summary>A message that no test has had before: an unsigned transaction for that algorithm, else a text.</summary>
    public static byte[] NewMessage(KeyAlgorithm algorithm)
    {
        var number = Interlocked.Increment(ref _count);
        if (algorithm != SigningAlgorithm.EthereumTransaction)
            return Hash256.Sha256(Encoding.UTF8.GetBytes($"message {number}")).ToArray();
        var json = $$"""
            {"chainId":"31337","nonce":"{{number}}","to":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","value":"1000","gas":"21000",
             "maxFeePerGas":"30000000000","maxPriorityFeePerGas":"1500000000"}
            """;
        return TransactionJson.Parse(Encoding.UTF8.GetBytes(json)).Value.Transaction.EncodeUnsigned();
    }

    public static async Task<T> Must<T>(this Task<Outcome<T>> asked)
        where T : notnull => (await asked).Value;

    public static async Task<SignResult.Signed> Signed(this Task<Outcome<SignResult>> asked) =>
        Assert.IsType<SignResult.Signed>(await asked.Must());

    public static async Task<SignResult.AwaitingApproval> Pending(this Task<Outcome<SignResult>> asked) =>
        Assert.IsType<SignResult.AwaitingApproval>(await asked.Must());

    public static string Refused<T>(RefusalCode code, Outcome<T> outcome)
        where T : notnull
    {
        Assert.True(outcome.Refusal?.Code == code, $"expected {code.Name()}, got {outcome.Refusal?.ToString() ?? "no refusal"}");
        return outcome.Refusal!.Detail;
    }
}
