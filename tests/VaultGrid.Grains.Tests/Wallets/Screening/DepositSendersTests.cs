using VaultGrid.Chain;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class DepositSendersTests
{
    private static readonly Movement Deposit = new()
    {
        Id = "1",
        Account = "desk",
        Chain = "eip155:1",
        Kind = MovementKind.Deposit,
        State = MovementState.Seen,
        Address = "customer",
        Path = "m/1",
        Asset = null!,
        Amount = 1,
        Transaction = "hash",
        Position = "log 0",
        Block = new(1, "0x1"),
        BlockTime = default,
    };

    private readonly DepositSenders _withoutNodes = new(chain: null!);

    [Theory]
    [InlineData("token", "router,owner,signer")]
    [InlineData("router", "router,owner,signer,")]
    public void Block_tells_all_senders_of_a_token_only_where_its_signer_called_the_token(string callee, string senders) =>
        Assert.Equal(senders.Split(','), SendersBehindRouter(callee, "owner"));

    [Fact]
    public void Crowd_of_payers_does_not_push_the_signer_out()
    {
        string[] crowd = [.. Enumerable.Range(0, 100).Select(number => $"payer {number}")];

        Assert.Equal(["router", .. crowd[..98], "signer", DepositSenders.Untold], SendersBehindRouter("token", crowd));
    }

    [Fact]
    public async Task Deposit_that_is_held_again_keeps_the_senders_of_its_case()
    {
        var deposit = Deposit with { State = MovementState.Final, Screening = new(default, ["screen"], default) };

        Assert.Same(deposit, await _withoutNodes.CompleteAsync(deposit, TestContext.Current.CancellationToken));
    }

    private static string[] SendersBehindRouter(string callee, params string[] payers)
    {
        ValueTransfer[] transfers =
        [
            .. payers.Select(payer => Moved(payer, "router")),
            Moved("another", "stranger"),
            Moved("router", "customer"),
        ];
        var block = new BlockActivity(1, "", "", default, transfers) { SendersOf = _ => ["signer", callee] };
        return [.. new BlockSenders(block).Of(transfers[^1])!];

        static ValueTransfer Moved(string from, string to) => new("hash", "log 0", from, to, 1) { Contract = "token" };
    }
}
