using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

/// <summary>A replacement or a gap filler has the approved request's hash, whatever transaction stands beside it.</summary>
public sealed class ReplacedPaymentTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Account = "m/44'/60'/0'";

    [Theory]
    [InlineData(false, 5, 1, 2000, null)]
    [InlineData(false, 5, 0, 2000, null)]
    [InlineData(false, 5, 2, 2000, "neither does what was approved nor cancels it")]
    [InlineData(false, 5, 1, 9000, "more than the approved fee ceiling")]
    [InlineData(true, 3, 0, 1000, null)]
    [InlineData(true, 3, 1, 1000, "must send nothing to the account itself")]
    [InlineData(true, 4, 0, 1000, "has nonce 4")]
    public async Task Only_what_an_enclave_would_sign_is_shown_under_the_approved_hash(
        bool fillsGap,
        int nonce,
        int value,
        int gasPrice,
        string? fault
    )
    {
        var (desk, ceiling) = (new SigningDesk(User, Real), (UInt256)100_000_000UL);
        var payment = await desk.PayAsync(Account, SigningDesk.Payee, nonce: 5, value: 1, gasPrice: 1000);
        var payee = value == 0 ? (string)payment.Status["signature"]!["address"]! : SigningDesk.Payee;
        var other = await desk.PayAsync(Account, payee, nonce, value, gasPrice);
        var approved = RequestDocument.Of(payment.Request with { FeeCeiling = ceiling, Gaps = new([3], ceiling, payment.Request.Expires) });
        var bytes = ((SigningSubject.EthereumTransaction)other.Request.Subject).Unsigned;
        var replacing = new ReplacementDocument(approved.Utf8, default, Hash256.Sha256(bytes.Span)) { FillsGap = fillsGap };

        var show = Serve(other, replacing, bytes);

        if (fault is null)
            Assert.Empty((await User.RunAsync(show)).Error);
        else
            Assert.Empty((await User.FailAsync(show, fault)).Output);
    }

    [Fact]
    public async Task Payment_cannot_stand_in_for_the_approved_document_that_it_replaces()
    {
        var other = await new SigningDesk(User, Real).SignAsync("treasury", Signed.Transaction, Account, 2);
        var bytes = ((SigningSubject.EthereumTransaction)other.Request.Subject).Unsigned;
        var named = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256([]));
        var approved = RequestDocument.Of(other.Request with { Subject = named, FeeCeiling = (UInt256)100_000_000UL });

        await User.FailAsync(Serve(other, new(approved.Utf8, bytes, Hash256.Sha256(bytes.Span)), bytes), "don't use it");
    }

    // Returns the command that asks for it under the approved hash.
    private string Serve(SignedRequest signed, ReplacementDocument replacing, ReadOnlyMemory<byte> transaction)
    {
        var filed = RequestDocument.ParseAsked(replacing.ToBytes()).Value;
        var status = AnswerSwaps.Forged(signed, filed);
        status["document"] = Hex.Encode(transaction.Span);
        Relay.Answer("GET /requests/*", RelayAnswer.Of(status));
        return $"vaultgrid request status {filed.Request.Id} --hash {filed.Hash}";
    }
}
