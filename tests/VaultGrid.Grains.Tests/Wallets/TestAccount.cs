using System.Security.Cryptography;
using VaultGrid.Chain;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>An account, a payee whom nobody else pays, and the people who approve.</summary>
internal sealed class TestAccount(WalletSite site, WalletAccountStatus status)
{
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);

    public WalletAccountStatus Status => status;

    public string Name => status.Name;

    public EthereumAddress Address => EthereumAddress.Parse(status.Address).Value;

    public string Payee { get; } =
        status.ExtendedPublicKey is null
            ? new EthereumAddress(RandomNumberGenerator.GetBytes(EthereumAddress.Size)).ToString()
            : BitcoinAddress.Of(LockingScript.P2wsh(RandomNumberGenerator.GetBytes(8)), BitcoinNetwork.Regtest)!.ToString();

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    public PaymentOrder Order(string id, string amount = "1") =>
        new()
        {
            Id = id,
            To = Payee,
            Amount = amount,
        };

    public Task<Outcome<PaymentStatus>> TryAsync(PaymentOrder order) => site.Wallet.SendAsync(Name, order, Cancellation);

    public async Task<PaymentStatus> SendAsync(string id, string amount = "1") => (await TryAsync(Order(id, amount))).Value;

    public async Task<PaymentStatus> GetAsync(string id) => (await site.Wallet.GetPaymentAsync(Name, id, Cancellation)).Value;

    public Task<Outcome<PaymentStatus>> SpeedUpAsync(string id, ReplacementOrder? order = null) =>
        site.Wallet.SpeedUpAsync(Name, id, order ?? new(), Cancellation);

    public Task<Outcome<PaymentStatus>> CancelAsync(string id, ReplacementOrder? order = null) =>
        site.Wallet.CancelAsync(Name, id, order ?? new(), Cancellation);

    public Task<Outcome<PaymentStatus>> SubmitAsync(string id, byte[] signed) =>
        site.Wallet.SubmitSignedAsync(Name, id, new SignedPayment(signed), Cancellation);

    public async Task<IReadOnlyList<AssetBalance>> BalancesAsync() => (await site.Wallet.GetBalancesAsync(Name, Cancellation)).Value.Items;

    public async Task<IReadOnlyList<GridEvent>> EventsAsync() =>
        (await site.Site.Grid.Events.ListAsync(new EventQuery { Account = Name, Limit = PageQuery.LimitMax }, Cancellation)).Value.Items;

    public async Task<string?> AlarmAsync() => (await site.Wallet.GetAccountAsync(Name, Cancellation)).Value.Alarm;

    public async Task<WalletAccountStatus> RepairAsync() => (await site.Wallet.RepairAccountAsync(Name, Cancellation)).Value;

    /// <summary>The lines of its statement, each by the names of the columns.</summary>
    public async Task<List<Dictionary<string, string>>> StatementAsync(DateTimeOffset? since = null, DateTimeOffset? before = null)
    {
        using var csv = new StringWriter();
        Assert.Null((await site.Wallet.WriteStatementAsync(Name, csv, since, before, Cancellation)).Refusal);
        using var parser = new Microsoft.VisualBasic.FileIO.TextFieldParser(new StringReader(csv.ToString())) { Delimiters = [","] };
        var (names, lines) = (parser.ReadFields()!, new List<Dictionary<string, string>>());
        while (parser.ReadFields() is { } cells)
            lines.Add(names.Zip(cells).ToDictionary());
        return lines;
    }

    /// <summary>These administrators approve, or the first two.</summary>
    public async Task<Outcome<RequestStatus>> ApproveAsync(PaymentStatus payment, params int[] admins)
    {
        var answer = await site.Site.Grid.GetRequestAsync(payment.RequestId!.Value, Cancellation);
        var request = RequestDocument.Parse(answer.Value.Request!.Value.Span).Value;
        foreach (var admin in admins.Length == 0 ? [0, 1] : admins)
            answer = await site.Site.Grid.ApproveAsync(request.Request.Id, site.Site.Approve(request, admin), Cancellation);
        return answer;
    }

    /// <summary>Orders, approves and waits for a state.</summary>
    public async Task<PaymentStatus> PayAsync(PaymentOrder order, string state)
    {
        Assert.Null((await ApproveAsync((await TryAsync(order)).Value)).Refusal);
        return await UntilAsync(order.Id, state);
    }

    /// <summary>Waits for a state. For one that takes a final block, blocks are mined meanwhile.</summary>
    public Task<PaymentStatus> UntilAsync(string id, string state) =>
        UntilAsync(
            id,
            payment => payment.State == state,
            mines: state is PaymentStates.Final or PaymentStates.Cancelled or PaymentStates.Reverted or PaymentStates.Unknown
        );

    public Task<PaymentStatus> UntilItSaysAsync(string id, string words) =>
        UntilAsync(id, payment => payment.Detail?.Contains(words, StringComparison.Ordinal) is true);

    public async Task<PaymentStatus> UntilAsync(string id, Func<PaymentStatus, bool> isSo, bool mines = false)
    {
        PaymentStatus payment = null!;
        var (look, mined) = (0, "");
        await Wait.UntilAsync(Words, LookAsync, Patience);
        return payment;

        string Words() => $"{id} is {payment.State}: {payment.Detail}";

        async Task<bool> LookAsync()
        {
            payment = await GetAsync(id);
            if (isSo(payment))
                return true;
            Assert.False(PaymentStates.IsEnd(payment.State), Words());
            if (mines && (mined != payment.State || look % 25 == 0))
                await (
                    status.ExtendedPublicKey is null
                        ? site.Chain.MineAsync(3)
                        : site.Bitcoin.MineAsync(2, LockingScript.P2wsh([0x51]).Bytes)
                );
            (look, mined) = (look + 1, payment.State);
            return false;
        }
    }

    /// <summary>What the payee has, by the EVM node's own word.</summary>
    public async Task<string> ReceivedAsync(Asset? token = null) =>
        EtherAmount.Scale((await site.Chain.Client.BalanceAsync(EthereumAddress.Parse(Payee).Value, token)).Value, token?.Decimals ?? 18);
}
