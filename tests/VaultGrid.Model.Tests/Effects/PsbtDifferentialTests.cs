using System.Security.Cryptography;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>
/// Random PSBTs that @scure/btc-signer made (tests/vectors/bitcoin-live.mjs): the signed transactions are, byte for byte, its own.
/// </summary>
public sealed class PsbtDifferentialTests
{
    private static readonly int Cases = Soak.Cases(100);
    private const string Variable = "VAULTGRID_PSBT_SEED";

    [Fact]
    public async Task Another_library_reads_pays_and_signs_the_same()
    {
        var label = Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } given
            ? given
            : Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));
        var cases = await OtherLibrary.AskAsync(
            "bitcoin-live.mjs",
            "@scure/btc-signer",
            [.. Enumerable.Range(0, Cases).Select(place => $"{label}/{place}")],
            TestContext.Current.CancellationToken
        );
        foreach (var (place, theirs) in cases.Index())
        {
            string Text(string name) => theirs.GetProperty(name).GetString()!;
            using var wallet = new TestWallet(Hex.Decode(Text("seed")), DerivationPath.Parse(Text("path")).Value);
            var psbt = Psbt.Open(System.Text.Encoding.ASCII.GetBytes(Text("psbt"))).Value;
            var read = PsbtReading.Of(psbt, wallet.Account);
            Assert.True(read.Is(out var reading, out var refusal), $"{Variable}={label}, case {place}: {refusal}");

            var transaction = psbt.WithSignatures(reading.Parts.Select(wallet.Sign)).Value.ToTransaction().Value;
            Assert.True(Text("transaction") == Hex.Encode(transaction.ToBytes()), $"{Variable}={label}, case {place}: {Text("psbt")}");
            Assert.Equal((Text("id"), theirs.GetProperty("weight").GetInt32()), (transaction.Id.ToString(), transaction.Weight));

            Assert.Equal(Text("fee"), reading.Fee.ToString());
            var payments = theirs
                .GetProperty("payments")
                .EnumerateArray()
                .Select(payment => (payment.GetProperty("address").GetString(), payment.GetProperty("amount").GetString()));
            Assert.Equal(
                payments,
                reading
                    .Effects.Where(effect => effect.Beneficiary != "self")
                    .Select(effect => (effect.Beneficiary, effect.Amount?.ToString()))
            );
        }
    }
}
