using System.Security.Cryptography;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

internal static class Samples
{
    private static int _count;

    public static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static string NewName() => $"account-{Interlocked.Increment(ref _count)}";

    public static string NewAddress() =>
        EthereumAddress.Parse("0x" + RandomNumberGenerator.GetHexString(40, lowercase: true)).Value.ToString();

    public static PaymentOrder Order(string id, string amount = "1", string? asset = null) =>
        new()
        {
            Id = id,
            To = NewAddress(),
            Amount = amount,
            Asset = asset,

            // The grid in memory and the verdicts go by the nonce of an order.
            GivesWay = false,
        };

    public static async Task<T> Must<T>(this Task<Outcome<T>> asked)
        where T : notnull => (await asked).Value;

    public static async Task<RefusalCode?> Code<T>(this Task<Outcome<T>> asked)
        where T : notnull => (await asked).Refusal?.Code;
}
