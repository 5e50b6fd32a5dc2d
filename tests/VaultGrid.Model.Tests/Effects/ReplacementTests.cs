using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>What may take an approved transaction's place: the same payment or none, and never both.</summary>
public sealed class ReplacementTests
{
    private static readonly DerivationPath Path = DerivationPath.Parse("m/44'/60'/0'/0/0").Value;
    private static readonly EthereumAddress Payee = EthereumAddress.Parse("0x52908400098527886E0F7030069857D2E4169EE7").Value;

    public static TheoryData<string, bool> EthereumCases =>
        new()
        {
            { "faster", true },
            { "gas", true },
            { "less gas", false },
            { "cancelled", true },
            { "dear", false },
            { "more", false },
            { "elsewhere", false },
            { "called", false },
            { "later", false },
            { "chain", false },
            { "form", false },
            { "cancelled by somebody else", false },
            { "cancelled with a gift", false },
            { "cancelled with a call", false },
            { "access list", false },
            { "cancelled with an access list", false },
            { "cancelled as type 1", true },
            { "cancelled as type 1 with an access list", false },
            { "cancelled with blobs", false },
            { "cancelled with an authorisation", false },
        };

    [Theory, MemberData(nameof(EthereumCases))]
    public void An_ethereum_payment_is_sped_up_or_cancelled_and_nothing_else(string name, bool isAllowed)
    {
        using var wallet = new TestWallet(1);
        var signer = wallet.Key(0, 0);
        var own = EthereumAddress.Of(signer);
        var first = Transaction();
        EthereumTransaction next = name switch
        {
            "faster" => Transaction(price: 200),
            "gas" => Transaction(gas: 30_000),
            "less gas" => Transaction(price: 200, gas: 20_999),
            "dear" => Transaction(price: 1000),
            "more" => Transaction(value: 2),
            "elsewhere" => Transaction(to: own),
            "called" => Transaction(data: [1]),
            "later" => Transaction(nonce: 8),
            "chain" => Transaction(chain: 5),
            "form" => new Eip155Transaction
            {
                ChainId = 1,
                Nonce = 7,
                GasLimit = 21_000,
                GasPrice = 200,
                To = Payee,
                Value = 1,
            },
            "cancelled" => Transaction(to: own, value: 0, price: 200),
            "cancelled by somebody else" => Transaction(to: EthereumAddress.Of(wallet.Key(0, 1)), value: 0),
            "cancelled with a gift" => Transaction(to: own, value: 3),
            "cancelled with a call" => Transaction(to: own, value: 0, data: [1]),
            "access list" => Transaction(price: 200, touches: Payee),
            "cancelled with an access list" => Transaction(to: own, value: 0, touches: Payee),
            "cancelled as type 1" => OfTypeOne(own),
            "cancelled as type 1 with an access list" => OfTypeOne(own, new AccessListEntry(Payee, [])),
            "cancelled with blobs" => new Eip4844Transaction
            {
                ChainId = 1,
                Nonce = 7,
                GasLimit = 21_000,
                To = own,
                Value = 0,
                MaxFeePerGas = 200,
                MaxPriorityFeePerGas = 1,
                MaxFeePerBlobGas = 1,
                BlobVersionedHashes = [new Hash256([1, .. new byte[31]])],
            },
            "cancelled with an authorisation" => new Eip7702Transaction
            {
                ChainId = 1,
                Nonce = 7,
                GasLimit = 21_000,
                To = own,
                Value = 0,
                MaxFeePerGas = 200,
                MaxPriorityFeePerGas = 1,
                Authorizations = [new Eip7702Authorization(1, Payee, 8, SomeSignature())],
            },
            _ => throw new ArgumentOutOfRangeException(nameof(name)),
        };
        var approved = Approved(SigningAlgorithm.EthereumTransaction, first.EncodeUnsigned(), 21_000 * 500, Path);
        var checkedReading = Replacement.Check(approved, Read(first), next.EncodeUnsigned(), Read(next), signer);
        Assert.Equal(isAllowed ? null : RefusalCode.RequestMalformed, checkedReading.Refusal?.Code);
        if (!isAllowed)
            return;

        // Rules judge what was approved, at the new fee; what is signed is the new transaction.
        Assert.Equal(Read(first).Effects, checkedReading.Value.Effects);
        Assert.Equal((Read(next).Fee, next.SigningHash), (checkedReading.Value.Fee, checkedReading.Value.Parts[0].Digest));
    }

    [Fact]
    public void Of_a_bitcoin_payment_only_the_change_may_shrink()
    {
        using var wallet = new TestWallet(2);
        var payee = LockingScript.P2wpkh(new TestWallet(3).Key(0, 0));
        PsbtDraft Spending(params uint[] indexes) =>
            indexes.Aggregate(new PsbtDraft(), (draft, index) => draft.Spend(wallet, index, 1_000_000));
        var first = Spending(1, 2).Pay(payee, 1_500_000).Return(wallet, 1, 0, 490_000);
        foreach (
            var (next, isAllowed) in new[]
            {
                (Spending(1, 2).Pay(payee, 1_500_000).Return(wallet, 1, 0, 450_000), true),
                (Spending(1, 2).Return(wallet, 1, 3, 450_000).Pay(payee, 1_500_000), false),
                (Spending(1, 2).Return(wallet, 1, 0, 1_950_000), true),
                (Spending(1, 2).Pay(payee, 1_500_000).Return(wallet, 1, 0, 449_999), false),
                (Spending(1, 2).Pay(payee, 1_500_001).Return(wallet, 1, 0, 489_999), false),
                (Spending(1, 2).Pay(payee, 1_500_000).Pay(payee, 1_000).Return(wallet, 1, 0, 489_000), false),
                (Spending(1, 2).Pay(LockingScript.P2wpkh(new TestWallet(4).Key(0, 0)), 1_500_000).Return(wallet, 1, 0, 490_000), false),
                // Both would confirm, or the payment twice.
                (Spending(1, 2, 3).Pay(payee, 1_500_000).Return(wallet, 1, 0, 1_490_000), false),
                (Spending(1).Return(wallet, 1, 0, 990_000), false),
            }
        )
        {
            var (a, b) = (first.Build(), next.Build());
            var approved = Approved(SigningAlgorithm.BitcoinTransaction, a.ToBytes(), 50_000, wallet.Account.Path, wallet.Account.Key);
            var result = Replacement.Check(
                approved,
                PsbtReading.Of(a, wallet.Account).Value,
                b.ToBytes(),
                PsbtReading.Of(b, wallet.Account).Value,
                wallet.Account.Key.PublicKey
            );
            Assert.Equal(isAllowed ? null : RefusalCode.RequestMalformed, result.Refusal?.Code);
        }
    }

    [Fact]
    public void A_request_says_how_much_its_transaction_may_cost_in_the_end_and_only_a_transaction_costs()
    {
        var request = Request(new SigningSubject.EthereumTransaction(Transaction().EncodeUnsigned()), 12345, Path);
        var document = RequestDocument.Of(request);
        Assert.Contains("\"feeCeiling\":\"12345\"", System.Text.Encoding.UTF8.GetString(document.Utf8.Span), StringComparison.Ordinal);
        Assert.Equal(request, RequestDocument.Parse(document.Utf8.Span).Value.Request);
        Assert.Throws<InvalidOperationException>(() => RequestDocument.Of(request with { Subject = new SigningSubject.Digest(default) }));

        var asked = new ReplacementDocument(document.Utf8, default, Hash256.Sha256([1]));
        Assert.Equal(asked.ToBytes(), ReplacementDocument.Parse(asked.ToBytes()).Value.ToBytes());
        Assert.Equal(RefusalCode.InputMalformed, ReplacementDocument.Parse(asked.ToBytes().AsSpan()[..^1]).Refusal?.Code);
        var filed = RequestDocument.ParseAsked(asked.ToBytes()).Value;
        Assert.Equal((document.Hash, asked.Hash), (filed.Hash, ((SigningSubject.Document)((SignRequest)filed.Request).Subject).Hash));
        Assert.NotEqual(request.Id, filed.Request.Id);
        var fixedFee = RequestDocument.Of(request with { FeeCeiling = null });
        Assert.Equal(
            RefusalCode.RequestAction,
            RequestDocument.ParseAsked((asked with { Request = fixedFee.Utf8 }).ToBytes()).Refusal?.Code
        );
    }

    private static Eip1559Transaction Transaction(
        ulong price = 100,
        ulong gas = 21_000,
        ulong value = 1,
        ulong nonce = 7,
        ulong chain = 1,
        EthereumAddress? to = null,
        byte[]? data = null,
        EthereumAddress? touches = null
    ) =>
        new()
        {
            ChainId = chain,
            Nonce = nonce,
            GasLimit = gas,
            To = to ?? Payee,
            Value = value,
            MaxFeePerGas = price,
            MaxPriorityFeePerGas = 1,
            Data = data,
            AccessList = touches is { } account ? [new AccessListEntry(account, [])] : [],
        };

    private static Eip2930Transaction OfTypeOne(EthereumAddress to, params AccessListEntry[] accessList) =>
        new()
        {
            ChainId = 1,
            Nonce = 7,
            GasLimit = 21_000,
            GasPrice = 200,
            To = to,
            Value = 0,
            AccessList = accessList,
        };

    private static EcdsaSignature SomeSignature()
    {
        using var key = PrivateKey.Take(EthereumSamples.SomeHash.ToArray()).Value;
        return key.SignDeterministic(new byte[32]);
    }

    private static SigningReading Read(EthereumTransaction transaction) => EthereumReading.Of(transaction, Path, TokenBook.BuiltIn);

    internal static ApprovedTransaction Approved(
        SigningAlgorithm algorithm,
        byte[] bytes,
        ulong ceiling,
        DerivationPath path,
        ExtendedPublicKey? account = null
    )
    {
        var subject = new SigningSubject.Document(algorithm, Hash256.Sha256(bytes), account);
        return new ReplacementDocument(RequestDocument.Of(Request(subject, ceiling, path)).Utf8, bytes, default).Read().Value;
    }

    private static SignRequest Request(SigningSubject subject, ulong ceiling, DerivationPath path) =>
        new()
        {
            Id = RequestId.FromRandom(new byte[16]),
            Cluster = new ClusterId(1),
            Policy = default,
            Revocations = 1,
            Expires = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000),
            Purpose = "rent",
            Key = default,
            Path = path,
            Subject = subject,
            FeeCeiling = ceiling,
        };
}
