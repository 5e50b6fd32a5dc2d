using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Sdk.Tests;

/// <summary>All that a grid shows of an order of 1 ETH. It is honest until a test changes a member.</summary>
internal sealed record ShownOrder
{
    public const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
    public const string Thief = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC";
    public const string Own = "0x52908400098527886E0F7030069857D2E4169EE7";
    public const ulong Ether = 1_000_000_000_000_000_000;
    public const ulong FeeCeiling = Ether / 100;

    private static readonly TestGrid Papers = new(TestClock.Now);
    private static readonly KeyPolicy Policy = Papers.KeyPolicy() with
    {
        Algorithms = [SigningAlgorithm.EthereumTransaction],
        Rules = PolicyRules
            .Create(
                [PolicyRule.Understand("permit transfer").Value],
                [new("eip155:31337", "coin", "ETH", 18), new("eip155:31337", WalletGrid.Usdc, "USDC", 6)],
                [new("acme", Payee), new("other", Thief)],
                []
            )
            .Value,
    };

    public static SignRequest HonestRequest { get; } = Papers.Sign(Hash256.Sha256([1]), Policy) with { FeeCeiling = FeeCeiling };

    public static ShownTransaction HonestTransaction { get; } = new();

    public static PaymentStatus HonestPayment { get; } =
        Filled.Sparse<PaymentStatus>() with
        {
            Account = "hot",
            Id = "WD-1",
            State = PaymentStates.Unsigned,
            To = Payee,
            Amount = "1",
            Asset = "ETH",
            Coin = "ETH",
            FeeCeiling = "0.01",
            Nonce = 7,
            RequestId = HonestRequest.Id,
            Transactions = [new(Cancels: false, "0.01")],
        };

    public static WalletAccountStatus Account { get; } =
        new()
        {
            Name = "hot",
            Chain = "eip155:31337",
            Address = Own,
            Path = HonestRequest.Path.ToString(),
            Clusters = [HonestRequest.Cluster],
            KeyId = Policy.KeyId,
            Key = HonestRequest.Key,
            Payments = 0,
        };

    public ShownTransaction Transaction { get; init; } = HonestTransaction;

    public SignRequest Request { get; init; } = HonestRequest;

    public PaymentStatus Payment { get; init; } = HonestPayment;

    public BatchStatus Batch { get; init; } = Filled.Sparse<BatchStatus>();

    /// <summary>Where there are any, the request is a batch's.</summary>
    public IReadOnlyList<BatchItem> Items { get; init; } = [];

    public static EthereumAddress Address(string text) => EthereumAddress.Parse(text).Value;

    public OrderVerifier NewVerifier()
    {
        var key = Filled.Sparse<KeyStatus>() with { Key = HonestRequest.Key, PolicyDocument = Policy.ToUtf8() };
        var answers = new Dictionary<string, object>
        {
            [nameof(IVaultGrid.GetKeyAsync)] = Answer(key),
            [nameof(IVaultGrid.GetRequestAsync)] = Answer(FiledRequest()),
            [nameof(IWallet.GetAccountAsync)] = Answer(Account),
            [nameof(IWallet.GetPaymentAsync)] = Answer(HonestPayment),
            [nameof(IWallet.SendAsync)] = Answer(Payment),
            [nameof(IWallet.SpeedUpAsync)] = Answer(Payment),
            [nameof(IWallet.CancelAsync)] = Answer(Payment),
            [nameof(IWallet.SendBatchAsync)] = Answer(Batch),
            [nameof(IWallet.CancelBatchAsync)] = Answer(Batch),
        };
        answers[$"get_{nameof(IVaultGrid.Wallet)}"] = CannedAnswers.For<IWallet>(answers);
        return new OrderVerifier(CannedAnswers.For<IVaultGrid>(answers), verifier: null);
    }

    private static Task<Outcome<T>> Answer<T>(T value)
        where T : notnull => Task.FromResult<Outcome<T>>(value);

    private RequestStatus FiledRequest()
    {
        var batch = Items.Count == 0 ? null : new BatchDocument(Items);
        var request = batch is null
            ? Request with
            {
                Subject = new SigningSubject.EthereumTransaction(Transaction.EncodeUnsigned()),
            }
            : Request with
            {
                Subject = batch.SubjectFor(SigningAlgorithm.EthereumTransaction),
                FeeCeiling = null,
            };
        return Filled.Sparse<RequestStatus>() with
        {
            State = "open",
            Request = RequestDocument.Of(request).Utf8,
            Document = batch?.ToBytes(),
        };
    }
}
