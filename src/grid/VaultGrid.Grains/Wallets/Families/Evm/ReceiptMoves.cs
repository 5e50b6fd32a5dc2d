using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reads from a receipt's events which tokens left an account or came to it. Pure.</summary>
internal static class ReceiptMoves
{
    private static readonly Hash256 Transfer = Abi.Topic("Transfer(address,address,uint256)");
    private static readonly Hash256 TransferSingle = Abi.Topic("TransferSingle(address,address,address,uint256,uint256)");
    private static readonly Hash256 TransferBatch = Abi.Topic("TransferBatch(address,address,address,uint256[],uint256[])");
    private static readonly Hash256 Deposit = Abi.Topic("Deposit(address,uint256)");
    private static readonly Hash256 Withdrawal = Abi.Topic("Withdrawal(address,uint256)");

    /// <summary>
    /// One sum for each token, party and direction. An ordered amount that was paid is left out: the payment itself shows it.
    /// </summary>
    public static ImmutableArray<AssetMove> Of(Receipt receipt, EthereumAddress account, Payment payment, bool isPaid)
    {
        var transfers = receipt.Logs.Select(TransferOf).OfType<TokenTransfer>().ToList();

        // Wrapped ether tells of minting and burning in events of its own.
        if (MayWrap(receipt, payment))
            transfers.AddRange(PayeeLogs(receipt, payment).Select(WrappingOf).OfType<TokenTransfer>());

        var sums = transfers
            .Where(transfer => (transfer.From == account) != (transfer.To == account))
            .GroupBy(transfer => (transfer.Token, transfer.From, transfer.To), transfer => transfer.Amount)
            .Select(same => MoveOf(new TokenTransfer(same.Key.Token, same.Key.From, same.Key.To, same.Total()), account));
        return [.. sums.Select(move => isPaid ? Beside(payment, move) : move).Where(move => !move.Amount.IsZero)];
    }

    /// <summary>True where the payee tells of no transfer, so that its deposits and withdrawals are read as a wrapper's.</summary>
    public static bool MayWrap(Receipt receipt, Payment payment) => PayeeLogs(receipt, payment).All(log => TransferOf(log) is null);

    private static IEnumerable<EventLog> PayeeLogs(Receipt receipt, Payment payment)
    {
        var payee = EthereumAddress.Parse(payment.To).Value;
        return receipt.Logs.Where(log => log.Contract == payee);
    }

    private static AssetMove Beside(Payment payment, AssetMove move) =>
        !move.IsIncoming && move.Asset.Contract == payment.Asset.Contract && move.Party == payment.To
            ? move with
            {
                Amount = move.Amount.Minus(payment.Amount),
            }
            : move;

    private static AssetMove MoveOf(TokenTransfer transfer, EthereumAddress account)
    {
        var (token, isIncoming) = (transfer.Token.ToString(), transfer.To == account);
        return new AssetMove(
            new AssetUnit(token, 0, token),
            (isIncoming ? transfer.From : transfer.To).ToString(),
            transfer.Amount,
            isIncoming
        );
    }

    // ERC-20, then ERC-721 and ERC-1155, whose items are counted.
    private static TokenTransfer? TransferOf(EventLog log) =>
        Erc20.TransferOf(log)
        ?? log.Topics switch
        {
            [var topic, var from, var to, _] when topic == Transfer => new(log.Contract, AddressIn(from), AddressIn(to), 1),
            [var topic, _, var from, var to] when topic == TransferSingle && log.Data.Length == 2 * UInt256.Size => new(
                log.Contract,
                AddressIn(from),
                AddressIn(to),
                UInt256.FromBigEndian(log.Data.Span[UInt256.Size..])
            ),
            [var topic, _, var from, var to] when topic == TransferBatch => new(
                log.Contract,
                AddressIn(from),
                AddressIn(to),
                BatchSum(log.Data)
            ),
            _ => null,
        };

    // Two offsets, then two lists of the same length, each behind its count. The amounts are the second list.
    private static UInt256 BatchSum(ReadOnlyMemory<byte> data)
    {
        var words = data.Length / UInt256.Size;
        var count = Math.Max(words - 4, 0) / 2;
        return Enumerable
            .Range(words - count, count)
            .Select(word => UInt256.FromBigEndian(data.Span.Slice(word * UInt256.Size, UInt256.Size)))
            .Total();
    }

    private static TokenTransfer? WrappingOf(EventLog log)
    {
        if (log is not { Topics: [var topic, var holder], Data.Length: UInt256.Size })
            return null;
        var amount = UInt256.FromBigEndian(log.Data.Span);
        if (topic == Deposit)
            return new(log.Contract, log.Contract, AddressIn(holder), amount);
        return topic == Withdrawal ? new(log.Contract, AddressIn(holder), log.Contract, amount) : null;
    }

    private static EthereumAddress AddressIn(Hash256 word) => new(word.AsSpan()[^EthereumAddress.Size..]);
}
