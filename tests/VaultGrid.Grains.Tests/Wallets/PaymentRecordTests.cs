using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What a payment records of receipts and of policies, without a chain.</summary>
public sealed class PaymentRecordTests
{
    private static readonly EthereumAddress Account = Address(1),
        Payee = Address(2),
        Token = Address(3),
        Keeper = Address(4);
    private static readonly Hash256 Transfer = Abi.Topic("Transfer(address,address,uint256)");
    private static readonly AssetUnit Ether = new("ETH", 18, null);

    private static readonly Payment Call = new()
    {
        Account = "a",
        Id = "p",
        Number = 1,
        Order = null,
        Chain = "eip155:1",
        To = Token.ToString(),
        Amount = 0,
        Asset = Ether,
        Coin = Ether,
        Purpose = "p",
        Caller = "c",
        Ordered = DateTimeOffset.UnixEpoch,
        Versions =
        [
            new()
            {
                Transaction = new byte[1],
                MaxFee = 1,
                FeeCeiling = 4,
                Expires = DateTimeOffset.UnixEpoch,
            },
        ],
    };

    [Fact]
    public void A_token_that_keeps_a_share_shows_both_parts()
    {
        var payment = Call with { To = Payee.ToString(), Amount = 100, Asset = new AssetUnit("FEE", 0, Token.ToString()) };
        var arrived = Log([Transfer, Abi.Word(Account), Abi.Word(Payee)], 98);
        var kept = Log([Transfer, Abi.Word(Account), Abi.Word(Keeper)], 2);
        Assert.Equal([$"98 to {Payee}", $"2 to {Keeper}"], MovesOf(payment, isPaid: false, arrived, kept));
    }

    [Fact]
    public void Transfers_are_summed_by_party_and_those_of_others_or_of_nothing_are_left_out()
    {
        EventLog[] logs =
        [
            Log([Transfer, Abi.Word(Account), Abi.Word(Payee)], 1),
            Log([Transfer, Abi.Word(Keeper), Abi.Word(Account)], 7),
            Log([Transfer, Abi.Word(Account), Abi.Word(Payee)], 2),
            Log([Transfer, Abi.Word(Keeper), Abi.Word(Payee)], 9),
            Log([Transfer, Abi.Word(Account), Abi.Word(Account)], 9),
            Log([Transfer, Abi.Word(Account), Abi.Word(Keeper)], 0),
        ];
        Assert.Equal([$"3 to {Payee}", $"7 from {Keeper}"], MovesOf(Call, isPaid: true, logs));
    }

    [Theory, InlineData("0xfffffffffffffffffffffffffffffffffffffffe"), InlineData("0x000000000000000000000000000000000000800a")]
    public void The_log_of_the_coin_is_no_token(string logger)
    {
        var ofToken = Log([Transfer, Abi.Word(Account), Abi.Word(Payee)], 5);
        var ofCoin = ofToken with { Contract = EthereumAddress.Parse(logger).Value };
        Assert.Equal([$"5 to {Payee}"], MovesOf(Call, isPaid: true, ofCoin, ofToken));
    }

    [Fact]
    public void Items_of_collections_are_counted()
    {
        Hash256[] parties = [Abi.Word(Keeper), Abi.Word(Account), Abi.Word(Payee)];
        var single = Log([Abi.Topic("TransferSingle(address,address,address,uint256,uint256)"), .. parties], 77, 5);
        var batch = Log(
            [Abi.Topic("TransferBatch(address,address,address,uint256[],uint256[])"), .. parties],
            64,
            160,
            2,
            77,
            78,
            2,
            10,
            20
        );
        Assert.Equal([$"1 to {Payee}"], MovesOf(Call, isPaid: true, Log([Transfer, Abi.Word(Account), Abi.Word(Payee), Abi.Word(77UL)])));
        Assert.Equal([$"5 to {Payee}"], MovesOf(Call, isPaid: true, single));
        Assert.Equal([$"30 to {Payee}"], MovesOf(Call, isPaid: true, batch));
    }

    [Theory]
    [InlineData("Deposit(address,uint256)", "from")]
    [InlineData("Withdrawal(address,uint256)", "to")]
    public void Wrapped_ether_moves_without_a_transfer_event(string signature, string direction) =>
        Assert.Equal([$"4 {direction} {Token}"], MovesOf(Call, isPaid: true, Log([Abi.Topic(signature), Abi.Word(Account)], 4)));

    [Fact]
    public void A_new_policy_keeps_the_id_of_a_payment_that_an_enclave_may_have_signed()
    {
        Assert.True(Call.Superseded(Call.Versions[0]).FreesId);
        Assert.False(Call.PerhapsSigned().Without(Call.Versions[0], "cancelled", freesId: true).FreesId);
        Assert.True(Call.PerhapsSigned().Superseded(Call.Versions[0]) is { State: PaymentState.Dropped, FreesId: false });
    }

    private static EthereumAddress Address(byte filling) => new(Enumerable.Repeat(filling, EthereumAddress.Size).ToArray());

    private static EventLog Log(Hash256[] topics, params ulong[] words) =>
        new(Token, topics, words.SelectMany(word => Abi.Word(word).AsSpan().ToArray()).ToArray(), 1, default, default, 0);

    private static IEnumerable<string> MovesOf(Payment payment, bool isPaid, params EventLog[] logs) =>
        ReceiptMoves
            .Of(new Receipt(default, 1, default, true, default, 0, null, logs), Account, payment, isPaid)
            .Select(move => $"{move.Amount} {(move.IsIncoming ? "from" : "to")} {move.Party}");
}
