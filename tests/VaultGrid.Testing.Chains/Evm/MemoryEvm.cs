using System.Collections.Immutable;
using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

/// <summary>An EVM chain with the fees of EIP-1559 and one token. The base fee is 1 gwei unless it is congested.</summary>
public sealed class MemoryEvm : MemoryChain
{
    public const string TokenSymbol = "USDC";
    public const int TokenDecimals = 6;

    internal const ulong UsualTip = 100_000_000;

    private const ulong UsualBaseFee = 1_000_000_000;
    private const ulong PayersGas = 100_000;

    private readonly EthereumAddress[] _payers = [.. Enumerable.Range(0, Payers).Select(Strangers.Payer).Select(EthereumAddress.Of)];
    private readonly Dictionary<Hash256, EvmBlock> _blocksOfAllForks = [];
    private readonly Dictionary<Hash256, (EvmBlock, EvmReceipt)> _mined = [];
    private ulong _payments;

    public MemoryEvm(TimeProvider time, ulong chainId = 31337)
        : base($"evm-{chainId}", time)
    {
        ChainId = chainId;
        var riches = BigInteger.Pow(10, 30);
        Append([], _payers.Aggregate(new EvmState(), (state, payer) => state.Add(payer, riches).Add(payer, riches, isToken: true)));
    }

    public static string TokenAddress { get; } = EvmToken.Address.ToString();

    public ulong ChainId { get; }

    /// <summary>How many blocks follow the finalised one, and so the deepest reorganisation that leaves it alone.</summary>
    public int FinalityDepth { get; init; } = 2;

    public override ulong Height => (ulong)Blocks.Count - 1;

    public override IEnumerable<Transfer> Transfers => Blocks.SelectMany(block => block.Transfers);

    public override IReadOnlyList<string> Waiting => [.. Pool.Transactions.Select(transaction => transaction.Hash.ToString())];

    public override IReadOnlyList<WrongAnswer> WrongAnswers { get; } =
    [
        WrongAnswer.ErrorAfterTaking,
        WrongAnswer.SpentAfterTaking,
        WrongAnswer.LostAfterAccepting,
        WrongAnswer.MissingReceipt,
        WrongAnswer.MissingBlock,
        WrongAnswer.NextBalance,
        WrongAnswer.StaleBalance,
        WrongAnswer.StaleNonce,
        WrongAnswer.EmptyBalance,
        WrongAnswer.InflatedReceipts,
        WrongAnswer.EarlyFinality,
    ];

    internal ImmutableList<EvmBlock> Blocks { get; private set; } = [];

    internal EvmPool Pool { get; private set; } = new([]);

    internal EvmMachine Machine { get; } = new();

    /// <summary>While true, a transaction gets its block as soon as it can be mined.</summary>
    internal bool Automines { get; private set; }

    /// <summary>That of the next block.</summary>
    internal BigInteger BaseFee => (BigInteger)UsualBaseFee * FeeFactor;

    private EvmState State => Blocks[^1].State;

    public override string PayerAddress(int payer) => _payers[payer].ToString();

    public override string StrangerAddress(int number) => new EthereumAddress(Strangers.Payee(number)).ToString();

    public override BigInteger BalanceOf(string address) => State.BalanceOf(AddressOf(address));

    public BigInteger TokenBalanceOf(string address) => State.BalanceOf(AddressOf(address), isToken: true);

    public override string Pay(string address, BigInteger amount, int payer = 0) => Send(payer, AddressOf(address), amount, []);

    /// <summary>Like <see cref="Pay"/>, in the token.</summary>
    public string PayToken(string address, BigInteger amount, int payer = 0) =>
        Send(payer, EvmToken.Address, 0, EvmToken.TransferData(AddressOf(address), amount));

    /// <summary>Like <see cref="Pay"/>, but only traces and balances show who got the coin.</summary>
    public string PayThroughContract(string address, BigInteger amount, int payer = 0) =>
        Send(payer, EvmMachine.Forwarder, amount, Word(AddressOf(address)));

    /// <summary>From now on every call to this address reverts. A payment to it that already waits is mined, and fails.</summary>
    public void RevertCallsTo(string address)
    {
        lock (Gate)
            Machine.Refusing.Add(AddressOf(address));
    }

    public override void DropPool()
    {
        lock (Gate)
            Pool = new([]);
    }

    internal override IRpcMethods MethodsOf(MemoryNode node) => new EvmMethods(this, node);

    internal EvmBlock? FindBlock(Hash256 hash) => _blocksOfAllForks.GetValueOrDefault(hash);

    internal (EvmBlock Block, EvmReceipt Receipt)? FindMined(Hash256 hash) => _mined.TryGetValue(hash, out var mined) ? mined : null;

    internal void Admit(EvmTransaction transaction)
    {
        Pool = Pool.Admit(transaction, State);
        Automine();
    }

    internal void SetAutomine(bool isOn)
    {
        Automines = isOn;
        Automine();
    }

    /// <summary>Changes the state of the newest block, as anvil does.</summary>
    internal void SetBalance(EthereumAddress holder, BigInteger wei) => Blocks[^1].State = State.Add(holder, wei - State.BalanceOf(holder));

    /// <summary>Replaces the newest blocks. Their transactions don't return to the pool.</summary>
    internal void ForgetBlocks(int count, int emptyBlocks)
    {
        var waiting = Pool;
        RemoveBlocks(count);
        Pool = waiting;
        for (var i = 0; i < emptyBlocks; i++)
            AddBlock(isEmpty: true);
    }

    /// <summary>Sends from any address without its key, or from the first payer where the message names no sender.</summary>
    internal string SendAs(EvmMessage message)
    {
        if (message.From.IsZero)
            return Send(payer: 0, message.To, message.Value, message.Data);
        var hash = Hash256.Sha256(Word(_payments++));
        Admit(new(hash, message, Pool.NextNonce(message.From, State), PayersGas, BaseFee + UsualTip, UsualTip));
        return hash.ToString();
    }

    private protected override void AddBlock(bool isEmpty)
    {
        var (receipts, state) = (new List<EvmReceipt>(), State);
        if (!isEmpty)
        {
            while (Pool.NextToMine(state, BaseFee) is { } transaction)
            {
                (var receipt, state) = Machine.Apply(transaction, state, BaseFee);
                receipts.Add(receipt);
            }

            Pool = Pool.After(state);
        }

        Append(receipts, state);
    }

    private protected override void RemoveBlocks(int count)
    {
        Pool = Pool.Before(Blocks.TakeLast(count));
        Blocks = Blocks.GetRange(0, Blocks.Count - count);
        foreach (var transaction in Pool.Transactions)
            _mined.Remove(transaction.Hash);
    }

    private void Automine()
    {
        if (Automines && Pool.NextToMine(State, BaseFee) is not null)
            AddBlock(isEmpty: false);
    }

    private void Append(List<EvmReceipt> receipts, EvmState state)
    {
        var block = new EvmBlock(Blocks.LastOrDefault(), _blocksOfAllForks.Count, Now, BaseFee, receipts, state);
        Blocks = Blocks.Add(block);
        _blocksOfAllForks.Add(block.Hash, block);
        foreach (var receipt in receipts)
            _mined.Add(receipt.Transaction.Hash, (block, receipt));
    }

    private string Send(int payer, EthereumAddress to, BigInteger value, byte[] data)
    {
        lock (Gate)
        {
            var unsigned = new Eip1559Transaction
            {
                ChainId = ChainId,
                Nonce = Pool.NextNonce(_payers[payer], State),
                To = to,
                Value = value.ToUInt256(),
                Data = data,

                // No payment gets the hash of one that was dropped.
                GasLimit = PayersGas + _payments++,
                MaxFeePerGas = (UsualBaseFee * (ulong)Surge) + UsualTip,
                MaxPriorityFeePerGas = UsualTip,
            };
            var transaction = EvmTransaction.Of(unsigned.EncodeSigned(Strangers.Sign(payer, unsigned.SigningHash.ToArray())), ChainId);
            Admit(transaction);
            return transaction.Hash.ToString();
        }
    }
}
